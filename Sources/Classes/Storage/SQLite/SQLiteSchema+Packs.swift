extension SQLiteSchema {
    /// A row of `pack` is one uploaded version. Its bytes are stored in chunks, so that no transaction blocks inputs.
    ///
    /// `private_lab` has the ids of uploaded labs. It outlives a class, whose learners' attempts may stay.
    static let packs = """
        CREATE TABLE pack (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            class INTEGER NOT NULL REFERENCES class(id) ON DELETE CASCADE,
            name TEXT NOT NULL,
            file_name TEXT NOT NULL,
            digest TEXT NOT NULL,
            size INTEGER NOT NULL,
            state TEXT NOT NULL,
            uploader_classes TEXT NOT NULL,
            uploaded INTEGER NOT NULL,
            retired INTEGER,
            progress TEXT,
            report TEXT
        );
        CREATE INDEX pack_by_class ON pack (class);

        CREATE TABLE pack_part (
            pack INTEGER NOT NULL REFERENCES pack(id) ON DELETE CASCADE,
            n INTEGER NOT NULL,
            bytes BLOB NOT NULL,
            PRIMARY KEY (pack, n)
        );

        CREATE TABLE pack_item (
            pack INTEGER NOT NULL REFERENCES pack(id) ON DELETE CASCADE,
            kind TEXT NOT NULL,
            item TEXT NOT NULL,
            logic TEXT,
            PRIMARY KEY (pack, kind, item)
        ) WITHOUT ROWID;
        CREATE INDEX pack_item_by_id ON pack_item (kind, item);

        CREATE TABLE private_lab (lab TEXT PRIMARY KEY NOT NULL) WITHOUT ROWID;
        """
}

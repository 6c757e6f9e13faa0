// shop URI DATABASE
#include <mongoc/mongoc.h>

static bson_error_t error;

static void require(bool succeeded) {
    if (succeeded) return;
    fprintf(stderr, "%s\n", error.message);
    exit(1);
}

static bool sell(mongoc_client_session_t *session, void *items, bson_t **reply, bson_error_t *failure) {
    bson_t *options = bson_new();
    *reply = bson_new();
    return mongoc_client_session_append(session, options, failure)
        && mongoc_collection_update_one(
            items, BCON_NEW("_id", BCON_INT32(1)), BCON_NEW("$set", "{", "sold", BCON_BOOL(true), "}"),
            options, *reply, failure);
}

static void print_change(mongoc_change_stream_t *stream) {
    const bson_t *change;
    while (!mongoc_change_stream_next(stream, &change))
        require(!mongoc_change_stream_error_document(stream, &error, NULL));
    bson_iter_t field;
    if (bson_iter_init_find(&field, change, "operationType")) printf(" %s", bson_iter_utf8(&field, NULL));
}

int main(int count, char **arguments) {
    mongoc_init();
    mongoc_uri_t *uri = mongoc_uri_new(arguments[1]);
    mongoc_uri_set_compressors(uri, "zlib");
    mongoc_client_t *client = mongoc_client_new_from_uri(uri);
    mongoc_collection_t *items = mongoc_client_get_collection(client, arguments[2], "items");

    const bson_t *documents[300];
    for (int id = 0; id < 300; id++) documents[id] = BCON_NEW("_id", BCON_INT32(id));
    require(mongoc_collection_insert_many(items, documents, 300, NULL, NULL, &error));

    mongoc_cursor_t *cursor =
        mongoc_collection_find_with_opts(items, bson_new(), BCON_NEW("batchSize", BCON_INT32(70)), NULL);
    const bson_t *document;
    int read = 0;
    while (mongoc_cursor_next(cursor, &document)) read++;
    require(!mongoc_cursor_error(cursor, &error));
    printf("read %d\n", read);
    if (!mongoc_collection_insert_one(items, documents[1], NULL, NULL, &error)) printf("duplicate %u\n", error.code);

    bson_t *pipeline = BCON_NEW("0", "{", "$match", "{", "operationType", "{", "$ne", "insert", "}", "}", "}");
    mongoc_change_stream_t *stream = mongoc_collection_watch(items, pipeline, NULL);
    mongoc_client_session_t *session = mongoc_client_start_session(client, NULL, &error);
    require(session && mongoc_client_session_with_transaction(session, sell, NULL, items, NULL, &error));
    require(mongoc_collection_delete_one(items, documents[2], NULL, NULL, &error));
    printf("changes");
    print_change(stream);
    print_change(stream);
    printf("\n");
}

"""The Debian package, the archive, and the files for systemd and Docker."""

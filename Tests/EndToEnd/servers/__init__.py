"""Two servers that share a PostgreSQL database, behind HAProxy."""

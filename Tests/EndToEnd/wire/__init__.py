"""`shardlab sandbox` with pymongo and raw sockets, and everything else that speaks MongoDB's wire protocol."""

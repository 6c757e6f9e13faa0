"""A learner, an author and an instructor, each from start to finish, without a browser."""

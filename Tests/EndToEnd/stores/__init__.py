"""The program and the Swift tests on PostgreSQL, and copies between stores."""

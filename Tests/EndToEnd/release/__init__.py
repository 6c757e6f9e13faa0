"""Data that earlier releases stored, and the script that records it."""

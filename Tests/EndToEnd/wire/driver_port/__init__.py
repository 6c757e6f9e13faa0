"""A driver works on a lab through --driver-port."""

"""The wheel and its pytest plugin."""

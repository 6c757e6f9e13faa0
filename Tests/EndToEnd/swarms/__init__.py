"""The invariants of the simulation under random operations, and the fuzzer."""

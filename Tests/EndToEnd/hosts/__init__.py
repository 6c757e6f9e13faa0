"""The simulated hosts of a sandbox: their shell, programs, containers and configuration files."""

"""Every acknowledged input survives kills and power failures, and one learner cannot disturb another."""

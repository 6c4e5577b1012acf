"""The error type of the ecosystem check."""


class CheckError(Exception):
    """An expected failure, whose message is shown without a stack trace."""

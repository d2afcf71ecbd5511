"""A Django email backend that hands each email to Kabar in the current transaction."""

from .backend import EmailBackend
from .fields import UnsupportedEmailError

__all__ = ["EmailBackend", "UnsupportedEmailError"]

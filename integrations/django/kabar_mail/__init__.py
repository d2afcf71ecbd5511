"""A Django email backend that hands each email to Kabar in the current transaction."""

from .backend import EmailBackend
from .fields import UnsupportedEmailError
from .status import EmailState, EmailStatus, statuses

__all__ = ["EmailBackend", "EmailState", "EmailStatus", "UnsupportedEmailError", "statuses"]

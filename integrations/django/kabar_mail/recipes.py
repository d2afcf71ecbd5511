"""Functions for KABAR_LABELS that recognize a library's emails by their default subjects, in the active language.

None sets a key, because each of these emails may be sent again on purpose. Only the confirmation of an order gets a
reference, because the others may have a link that signs in.
"""

import re

from django.conf import settings
from django.core.mail import EmailMessage
from django.utils.translation import gettext

from .conf import Labels

OSCAR = {
    "Confirmation of order %(number)s": "order-confirmation",
    "Resetting your password at %(site_name)s.": "password-reset",
    "Your password changed at %(site_name)s.": "password-changed",
    "Your email address has changed at %(site_name)s.": "email-changed",
    "Thank you for registering.": "registration",
    "Confirmation required for stock alert": "stock-alert-confirmation",
    "%(title)s is back in stock": "stock-alert",
}
ALLAUTH = {
    "Sign-In Code": "sign-in-code",
    "Password Reset Email": "password-reset",
    "Password Reset Code": "password-reset",
    "Please Confirm Your Email Address": "email-confirmation",
    "Account Already Exists": "account-exists",
    "Unknown Account": "unknown-account",
    "Password Changed": "password-changed",
    "Password Reset": "password-changed",
    "Password Set": "password-changed",
    "Email Changed": "email-changed",
    "Email Confirmation": "email-confirmed",
    "Email Removed": "email-removed",
}
SECRET = ("password-reset", "sign-in-code")
RESET_LINKS = ("Resetting your password at %(site_name)s.", "Password Reset Email")


def oscar(message: EmailMessage) -> Labels:
    return _by_subject(message, OSCAR)


def allauth(message: EmailMessage) -> Labels:
    prefix = getattr(settings, "ACCOUNT_EMAIL_SUBJECT_PREFIX", None)
    return _by_subject(message, ALLAUTH, r"\[.*\] " if prefix is None else re.escape(str(prefix)))


def _by_subject(message: EmailMessage, kinds: dict[str, str], prefix: str = "") -> Labels:
    for subject, kind in kinds.items():
        pattern = re.escape(gettext(subject).strip()).replace(r"%\(number\)s", r"(?P<number>\S{1,100})", 1)
        pattern = re.sub(r"%\\\(\w+\\\)s", ".*", pattern)
        if match := re.fullmatch(prefix + pattern, str(message.subject).strip()):
            return {
                "kind": kind,
                "reference": match.groupdict().get("number"),
                "secret": kind in SECRET,
                "expires_in": settings.PASSWORD_RESET_TIMEOUT if subject in RESET_LINKS else None,
            }
    return None

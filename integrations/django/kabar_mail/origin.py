"""Recognizes a password reset and an error report by the call stack, because Django marks neither email."""

import logging
import sys
from inspect import currentframe
from traceback import walk_stack

from django.core.mail import EmailMessage

from .text import mailbox, to_text


def is_from_log_handler() -> bool:
    return any(frame.f_code is logging.Handler.handle.__code__ for frame, _ in walk_stack(currentframe()))


def is_password_reset(message: EmailMessage) -> bool:
    """Whether a PasswordResetForm sends it to its user. The form may also cause others, such as an error report."""
    # Not imported, because that fails in a project without django.contrib.auth.
    form_class = getattr(sys.modules.get("django.contrib.auth.forms"), "PasswordResetForm", ())
    for frame, _ in walk_stack(currentframe()):
        if frame.f_code.co_name in ("save", "send_mail") and isinstance(form := frame.f_locals.get("self"), form_class):
            # The variables of Django's send_mail() and save(), or the field, if a subclass replaces both methods.
            user = frame.f_locals.get("to_email") or frame.f_locals.get("user_email")
            user = user or getattr(form, "cleaned_data", {}).get("email")
            if any(mailbox(to)[1].casefold() == to_text(user).casefold() for to in message.to):
                return True
    return False

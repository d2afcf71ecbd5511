"""The command for monitoring."""

from django.core.management.base import BaseCommand, CommandError

from kabar_mail import conf, waiting
from kabar_mail.apps import check_salt, check_table


class Command(BaseCommand):
    help = "Fails if Kabar does not take or send the emails, kabar_outbox cannot be read, or KABAR_KEY_SALT is not set."
    requires_system_checks = ()

    def handle(self, *_: object, **__: object) -> str:
        lines = [f"{found.msg} {found.hint}" for found in check_salt()]
        if problem := waiting.problem():
            hints = [found.hint for found in check_table([conf.database()]) if found.hint]
            lines = [problem, *hints, *lines]
        if lines:
            raise CommandError("\n".join(lines))
        return "No email has waited in kabar_outbox for more than five minutes."

"""The command for monitoring."""

from django.core.management.base import BaseCommand, CommandError

from kabar_mail import conf, waiting
from kabar_mail.apps import check_table


class Command(BaseCommand):
    help = "Fails if Kabar does not take or does not send the emails, or if kabar_outbox cannot be read."
    requires_system_checks = ()

    def handle(self, *_: object, **__: object) -> str:
        if problem := waiting.problem():
            hints = [found.hint for found in check_table([conf.database()]) if found.hint]
            raise CommandError("\n".join([problem, *hints]))
        return "No email has waited in kabar_outbox for more than five minutes."

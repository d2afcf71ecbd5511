"""The migration and the system checks."""

import os
from unittest.mock import patch

from django.core.checks import run_checks
from django.core.management import call_command
from django.db import connections, transaction
from django.test import override_settings

from kabar_mail import EmailState, statuses, waiting
from outbox_case import MIB, OutboxCase, migrate


def failed_checks() -> list[str]:
    return [check.id for check in run_checks(include_deployment_checks=True) if check.id.startswith("kabar_mail")]


class SetupTest(OutboxCase):
    def test_migration_keeps_an_existing_table_in_both_directions(self) -> None:
        self.email().send()

        migrate("zero", "0003", "zero")

        self.assertEqual(len(self.rows()), 1)

    @override_settings(KABAR_DATABASE="sqlite")
    def test_sqlite_serves_tests_but_not_a_deployment(self) -> None:
        call_command("migrate", "kabar_mail", database="sqlite", verbosity=0)

        self.email(headers={"X-Kabar-Reference": 7}).send()

        self.assertEqual(([email.state for email in statuses(7)], waiting.problem()), ([EmailState.WAITING], None))
        rows = connections["sqlite"].cursor().execute("select type, status from kabar_outbox").fetchall()
        self.assertEqual((rows, failed_checks()), ([("email", "waiting")], ["kabar_mail.E004"]))

        connections["sqlite"].cursor().execute("update kabar_outbox set status = 'held', error = 'later'")
        self.assertEqual([(email.state, email.reason) for email in statuses(7)], [(EmailState.UNKNOWN, None)])

    def test_fallback_that_only_prints_fails_a_check(self) -> None:
        with override_settings(KABAR_FALLBACK_BACKEND="django.core.mail.backends.console.EmailBackend"):
            self.assertIn("kabar_mail.E005", failed_checks())

    @override_settings(KABAR_KEY_SALT=None)
    def test_missing_salt_fails_only_the_check_of_a_deployment(self) -> None:
        for variable, failed in (("", ["kabar_mail.E006"]), ("salt", [])):
            with patch.dict(os.environ, KABAR_KEY_SALT=variable):
                self.assertEqual(failed_checks(), failed)
        self.assertNotIn("kabar_mail.E006", [check.id for check in run_checks()])

    def test_wrong_setting_fails_a_check(self) -> None:
        self.assertEqual(failed_checks(), [])
        for setting, value, code in (
            ("KABAR_FALLBACK_BACKEND", "no.such.Backend", "E001"),
            ("KABAR_FALLBACK_BACKEND", "kabar_mail.EmailBackend", "E001"),
            ("KABAR_FALLBACK_BACKEND", "default", "E001"),
            ("KABAR_LABELS", "kabar_mail.recipes.missing", "E002"),
            ("KABAR_DATABASE", "missing", "E003"),
        ):
            with self.subTest(value), override_settings(**{setting: value}):
                self.assertEqual(failed_checks(), [f"kabar_mail.{code}"])

    @override_settings(KABAR_FALLBACK_BACKEND="missing")
    def test_wrong_fallback_raises_before_the_commit(self) -> None:
        with transaction.atomic():
            self.assertRaisesRegex(Exception, "missing", self.email(attachments=[("a", b"x" * 6 * MIB, None)]).send)

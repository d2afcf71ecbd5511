"""How Django's commands and tests treat the table."""

import unittest
from io import StringIO
from types import SimpleNamespace
from unittest.mock import patch

from django import test
from django.apps import apps
from django.core import mail
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection, models, transaction

from outbox_case import OwnTableCase, migrate, sql


@test.override_settings(SILENCED_SYSTEM_CHECKS=[f"admin.E{code}" for code in range(402, 411)])
def manage(*arguments: str, **options: object) -> str:
    output = StringIO()
    call_command(*arguments, stdout=output, stderr=output, **options)
    return output.getvalue()


class TableTest(OwnTableCase):
    def setUp(self) -> None:
        super().setUp()
        self.production.stop()
        options = apps.get_model("kabar_mail", "OutboxRow")._meta
        self.addCleanup(setattr, options, "managed", options.managed)

    def test_missing_table_is_a_warning_that_does_not_stop_migrate(self) -> None:
        sql("drop table kabar_outbox")
        migrate("zero")

        self.assertIn("kabar_mail.W001", manage("check", "--database=default"))
        with patch("sys.argv", ["manage.py", "runserver"]):
            self.assertIn("kabar_mail.W001", manage("check"))
        self.assertRaisesRegex(CommandError, "manage.py migrate", manage, "kabar_check")
        self.assertIn("kabar_mail.W001", manage("migrate", "kabar_mail", skip_checks=False))
        self.assertNotIn("kabar_mail", manage("check", "--database=default"))

    def test_warning_names_the_router_and_the_alias_that_were_skipped(self) -> None:
        sql("drop table kabar_outbox")
        router = SimpleNamespace(allow_migrate=lambda *_, **__: False)
        with test.override_settings(KABAR_DATABASE="orders", DATABASE_ROUTERS=[router], KABAR_FALLBACK_BACKEND=None):
            migrate("zero", "0003", database="orders")

            self.assertNotIn("kabar_mail", manage("check", "--database=default"))  # as the test runner calls it
            del mail.outbox  # marks a test run; the in-memory fallback would create it again
            output = manage("migrate", "kabar_mail", skip_checks=False)
            self.assertRegex(output, "DATABASE_ROUTERS .* zero --database orders")

    def test_unavailable_database_is_another_warning(self) -> None:
        with patch.object(connection.introspection, "table_names", side_effect=OperationalError("refused")):
            self.assertRegex(manage("check", "--database=default"), "kabar_mail.W002.* refused")

    def test_plain_check_does_not_look_for_the_table(self) -> None:
        with patch.object(connection.introspection, "table_names") as table_names:
            manage("check", "--deploy")

        table_names.assert_not_called()

    def test_transaction_test_case_leaves_no_row(self) -> None:
        call_command("migrate", verbosity=0)
        case = type("Case", (test.TransactionTestCase,), {"runTest": lambda it: it.assertEqual(self.email().send(), 1)})

        result = unittest.TestSuite([case()]).run(unittest.TestResult())

        self.assertEqual((result.testsRun, result.errors, result.failures, self.rows()), (1, [], [], []))

    def test_model_adds_no_fixture_migration_or_permission(self) -> None:
        call_command("migrate", verbosity=0)
        self.email().send()

        self.assertNotIn(self.to, manage("dumpdata") + manage("dumpdata", "--all"))
        self.assertIn("No changes", manage("makemigrations", "--dry-run", "kabar_mail"))
        self.assertEqual(sql("select codename from auth_permission where codename like '%outbox%'"), [])

    def test_flush_keeps_unsent_emails_outside_tests(self) -> None:
        call_command("migrate", verbosity=0)
        del mail.outbox
        self.email().send()

        manage("flush", "--no-input")

        self.assertEqual(len(self.rows()), 1)

    def test_application_may_have_its_own_model(self) -> None:
        meta = type("Meta", (), {"app_label": "auth", "db_table": "kabar_outbox"})
        self.addCleanup(apps.clear_cache)
        with patch.dict(apps.all_models["auth"]):
            type("Report", (models.Model,), {"__module__": __name__, "Meta": meta})
            self.email().send()

            self.assertNotIn("kabar_outbox", manage("check"))

    def test_first_send_of_a_test_run_adds_no_query_or_callback(self) -> None:
        patch("kabar_mail.waiting._next_check", 0).start()
        case = test.TestCase()

        with transaction.atomic(), case.captureOnCommitCallbacks() as callbacks, case.assertNumQueries(3):
            self.email(headers={"X-Kabar-Reference": 7}).send()  # an insert in a savepoint

        self.assertEqual(callbacks, [])

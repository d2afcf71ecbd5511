"""KABAR_LABELS and the recipes."""

import re
from typing import Any

from django.db import transaction
from django.test import override_settings

import project
from outbox_case import OutboxCase, labels, sql

ALL = {"kind": "note", "reference": "7", "key": "note-7", "secret": True}


class LabelsTest(OutboxCase):
    def labelled(self, function: object, **fields: object) -> dict[str, Any]:
        with override_settings(KABAR_LABELS=function), transaction.atomic():
            self.email(**fields).send()
            [row] = self.rows()
            transaction.set_rollback(True)
        return labels(row)

    def test_headers_win_field_by_field(self) -> None:
        headers = {"X-Kabar-Kind": "own", "X-Kabar-Secret": "false", "X-Kabar-Reference": " "}

        self.assertEqual(self.labelled(lambda _: ALL), ALL)
        self.assertEqual(
            self.labelled(lambda _: ALL, headers=headers), {"kind": "own", "reference": "7", "key": "note-7"}
        )

    def test_email_with_a_key_keeps_its_identity_with_a_warning(self) -> None:
        with self.assertLogs("kabar_mail", "WARNING") as log:
            row = self.labelled(lambda _: ALL, headers={"X-Kabar-Key": "own"})

        self.assertEqual(row, {"key": "own", "secret": True})
        self.assertRegex(log.output[0], "kind and reference .* private.* Return the key from the function")

    def test_key_causes_no_warning_if_no_label_is_lost(self) -> None:
        with self.assertNoLogs("kabar_mail"):
            self.labelled(lambda _: ALL, headers={"X-Kabar-Key": "own", "X-Kabar-Kind": "a", "X-Kabar-Reference": 8})
            self.labelled(lambda _: {"secret": True, "reference": None}, headers={"X-Kabar-Key": "own"})

    def test_invalid_lifetime_leaves_the_email_secret(self) -> None:
        with self.assertLogs("kabar_mail", "WARNING"):
            self.assertEqual(self.labelled(lambda _: {"secret": True, "expires_in": "a day"}), {"secret": True})

    def test_false_is_no_label(self) -> None:
        self.assertEqual(self.labelled(lambda _: {"key": False, "kind": None, "reference": 7}), {"reference": "7"})

    def test_faulty_function_costs_neither_the_email_nor_the_transaction(self) -> None:
        for function in (lambda _: sql("select * from missing"), lambda _: "text", lambda _: {"to": "a@b"}, "no.such"):
            with self.assertLogs("kabar_mail", "WARNING"):
                self.assertEqual(self.labelled(function, headers={"X-Kabar-Kind": "own"}), {"kind": "own"})

    def test_reset_from_a_task_lasts_as_long_as_its_link(self) -> None:
        readme: dict[str, Any] = {}
        exec(project.readme_block("def reset_labels"), readme)

        found = self.labelled(readme["reset_labels"], headers={"X-Kabar-Kind": "password-reset"})

        self.assertEqual(found, {"kind": "password-reset", "secret": True, "expiresAt": 72})

    def test_functions_of_the_readme(self) -> None:
        readme: dict[str, Any] = {"re": re}
        exec(project.readme_block("KABAR_LABELS") + project.readme_block("def labels"), readme)
        for subject, expected in {
            "Confirmation of order 100042": {"kind": "order-confirmation", "reference": "100042"},
            "Confirmation of order 1 is back in stock": {"kind": "stock-alert"},
            "Resetting your password at Toko Sari.": {"kind": "password-reset", "secret": True, "expiresAt": 72},
            "[Toko Sari] Password Reset Email": {"kind": "password-reset", "secret": True, "expiresAt": 72},
            "[Toko Sari] Password Reset Code": {"kind": "password-reset", "secret": True},
            "[Toko Sari] Sign-In Code": {"kind": "sign-in-code", "secret": True},
            "[Toko Sari] Please Confirm Your Email Address": {"kind": "email-confirmation"},
            "Re: Sign-In Code": {},
            "Order 7 has shipped": {"kind": "shipped", "reference": "7", "key": "shipped-7"},
        }.items():
            self.assertEqual(self.labelled([*readme["KABAR_LABELS"], readme["labels"]], subject=subject), expected)

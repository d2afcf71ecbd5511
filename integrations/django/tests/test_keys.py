"""Kabar has stored keys like these. Never change them, or a repeated email would be sent again."""

import os
from unittest.mock import patch

from django.db import transaction
from django.test import override_settings

from outbox_case import OutboxCase

# The given key and recipient, and the row's key and address
CASES = (
    (
        "upgrade-1",
        "Python-Keys@Customers.Kabar.Example",
        "upgrade-1-9e22eebbfe6daf75",
        "Python-Keys@Customers.Kabar.Example",
    ),
    (
        " 注文 2 ",
        "Ani [VIP] <python-ani@customers.kabar.example>",
        "注文 2-f2209d342cbf085f",
        "python-ani@customers.kabar.example",
    ),
    (3, "Sari 🌸 <sari@Bücher.example>", "3-ea65eb02d215c30e", "sari@Bücher.example"),
)
# A secret with the characters that Django generates, and others that nothing may strip or expand
SECRET = " django-insecure-$HOME#!@%^&*(-_=+)'\"\\é "
KEY_WITH_SECRET = "upgrade-1-d17bc1e4e61b778a"


class KeysTest(OutboxCase):
    def test_key_and_labels_are_those_of_every_release_also_after_a_rotation(self) -> None:
        for given, recipient, key, to in CASES:
            headers = {"x-kabar-key": given, "X-Kabar-Kind": "note", "X-Kabar-Reference": 7}
            message = self.email(to=[recipient], headers=headers)
            with override_settings(KABAR_KEY_SALT=None):
                message.send()
            with override_settings(KABAR_KEY_SALT="only for tests", SECRET_KEY="rotated"):
                message.send()

            self.assertEqual(
                [{name: value for name, value in row.items() if name != "message"} for row in self.rows()[-2:]],
                [{"key": key, "to": to, "kind": "note", "reference": "7"}] * 2,
            )

    def test_salt_is_the_setting_or_else_the_variable_or_else_the_secret(self) -> None:
        given, recipient, *_ = CASES[0]
        for setting, variable, secret in (
            (None, "", SECRET),
            ("", SECRET, "rotated"),
            (SECRET, "another", "rotated"),
            (SECRET.encode(), "another", "rotated"),
        ):
            with (
                self.subTest(setting=setting, variable=variable),
                override_settings(KABAR_KEY_SALT=setting, SECRET_KEY=secret),
                patch.dict(os.environ, KABAR_KEY_SALT=variable),
                transaction.atomic(),
            ):
                self.email(to=[recipient], headers={"X-Kabar-Key": given}).send()
                self.assertEqual([row["key"] for row in self.rows()], [KEY_WITH_SECRET])
                transaction.set_rollback(True)

    @override_settings(KABAR_KEY_SALT=None)
    def test_variable_that_is_not_utf8_costs_no_email(self) -> None:
        with patch.dict(os.environ, KABAR_KEY_SALT="caf\udce9"):
            self.assertEqual(self.email().send(), 1)

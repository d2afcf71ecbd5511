"""Kabar has stored keys like these. Never change them, or a repeated email would be sent again."""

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


class KeysTest(OutboxCase):
    def test_key_and_labels_are_those_of_every_release_also_after_a_rotation(self) -> None:
        for given, recipient, key, to in CASES:
            headers = {"x-kabar-key": given, "X-Kabar-Kind": "note", "X-Kabar-Reference": 7}
            message = self.email(to=[recipient], headers=headers)
            message.send()
            with override_settings(KABAR_KEY_SALT="only for tests", SECRET_KEY="rotated"):
                message.send()

            self.assertEqual(
                [{name: value for name, value in row.items() if name != "message"} for row in self.rows()[-2:]],
                [{"key": key, "to": to, "kind": "note", "reference": "7"}] * 2,
            )

"""The labels that Django's own password reset gets."""

from typing import Any

from django.contrib.auth import get_user_model
from django.core.mail import EmailMessage
from django.core.management import call_command
from django.db import transaction
from django.test import RequestFactory, override_settings

from outbox_case import OutboxCase, body, labels, mime, new_address

# isort: split
from django.contrib.auth.forms import PasswordResetForm  # needs the models, which outbox_case has loaded
from django.contrib.auth.views import PasswordResetView

KIND = {"kind": "password-reset"}
SECRET = {"secret": True, "expiresAt": 72}


class PasswordResetTest(OutboxCase):
    def setUp(self) -> None:
        super().setUp()
        call_command("migrate", "auth", verbosity=0)
        get_user_model().objects.create_user(self.to, self.to, "password")

    def reset(self, **methods: object) -> list[dict[str, Any]]:
        form = type("Form", (PasswordResetForm,), methods)({"email": self.to.upper()})
        self.assertTrue(form.is_valid())
        with transaction.atomic():
            form.save(domain_override="shop.example")
            rows = self.rows()
            transaction.set_rollback(True)
        return [labels(row) for row in rows]

    @override_settings(ALLOWED_HOSTS=["testserver"])
    def test_is_recognized_by_its_origin_and_not_by_its_subject(self) -> None:
        request = RequestFactory().post("/", {"email": self.to})
        request.csrf_processing_done = True

        PasswordResetView.as_view()(request)
        self.email(subject=mime(self.rows()[0])["Subject"]).send()

        self.assertEqual([labels(row) for row in self.rows()], [KIND | SECRET, {}])
        self.assertIn("http://testserver/reset/", body(self.rows()[0]))

    def test_subclass_may_replace_either_method_and_send_other_emails(self) -> None:
        def save(self: PasswordResetForm, *_: object, **__: object) -> None:
            for to in (self.cleaned_data["email"], new_address()):
                EmailMessage("Hello", "Text", to=[f"Sari <{to}>"]).send()

        self.assertEqual(self.reset(save=save), [KIND | SECRET, {}])
        self.assertEqual(self.reset(send_mail=lambda *_, **__: self.email().send()), [KIND | SECRET])

    def test_lasts_as_long_as_its_link_and_at_least_kabars_hour(self) -> None:
        for seconds, expiry in {60: {}, 7200: {"expiresAt": 2}, 10**20: {"expiresAt": 365 * 24}}.items():
            with override_settings(PASSWORD_RESET_TIMEOUT=seconds):
                self.assertEqual(self.reset(), [KIND | {"secret": True} | expiry])

    def test_labels_of_the_application_win(self) -> None:
        for name, value, expected in (
            ("secret", False, KIND),
            ("secret", None, KIND | SECRET),
            ("reference", "7", KIND | {"reference": "7"}),
            ("kind", "invitation", {"kind": "invitation"} | SECRET),
            ("key", "own", {"key": "own"} | SECRET),
        ):
            with self.subTest(name):
                message = self.email(headers={f"X-Kabar-{name}": value})
                self.assertEqual(self.reset(send_mail=lambda *_, own=message, **__: own.send()), [expected])
                with override_settings(KABAR_LABELS=lambda _, name=name, value=value: {name: value}):
                    self.assertEqual(self.reset(), [expected])

    @override_settings(KABAR_LABELS=lambda _: {"reference": 7})
    def test_is_not_secret_with_a_reference_that_its_key_excludes(self) -> None:
        message = self.email(headers={"X-Kabar-Key": "own"})

        with self.assertLogs("kabar_mail", "WARNING"):
            self.assertEqual(self.reset(send_mail=lambda *_, **__: message.send()), [{"key": "own"}])

"""Prints emails by their names, as Django writes them for SMTP."""

import json
from email.message import MIMEPart
from email.policy import SMTP

from django.conf import settings
from django.core.mail import EmailMultiAlternatives


def message(text: str, **headers: str) -> EmailMultiAlternatives:
    headers["Message-ID"] = "<1@app>"
    return EmailMultiAlternatives("Halo", text, "billing@toko.example", ["ani@example.com"], headers=headers)


def with_logo() -> EmailMultiAlternatives:
    email = message("Grüße, 12 €\n")
    email.attach_alternative('<img src="cid:shop logo.gif">Grüße, 12 €\n', "text/html")
    logo = MIMEPart()
    logo.set_content(b"GIF89a", maintype="image", subtype="gif", disposition="inline", cid="<shop logo.gif>")
    email.attach(logo)
    return email


def with_group() -> EmailMultiAlternatives:
    # Without spaces, Django folds the JSON into encoded words.
    options = json.dumps({"category": ["weekly-" * 12], "asm_group_id": 7}, separators=(",", ":"))
    return message("Leave: <%asm_group_unsubscribe_raw_url%>", **{"X-SMTPAPI": options})


settings.configure()
emails = {"logo": with_logo(), "group": with_group()}
print(json.dumps({name: email.message(policy=SMTP).as_bytes().decode() for name, email in emails.items()}))

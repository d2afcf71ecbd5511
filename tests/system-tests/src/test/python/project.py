"""Sets up a Django project on DATABASE_URL, with the settings of the backend's README."""

import os
import re
import sys
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import django
import pymysql
from django.conf import settings

CHECKOUT = Path(__file__).parents[5]
LOGO = (CHECKOUT / "docs/images/receipt.png").read_bytes()
PDF = b"%PDF-1.7\n\xe2\xe3\xcf\xd3\n"


def set_up() -> None:
    example = CHECKOUT / "examples/django"
    sys.path.append(str(example))
    readme: dict[str, Any] = dict(re.findall(r'(?m)^(\w+) = "(.*)"$', (example / "README.md").read_text()))
    pymysql.install_as_MySQLdb()  # conda-forge's mysqlclient cannot log in to MariaDB
    url = urlsplit(os.environ["DATABASE_URL"])
    database = {
        "ENGINE": f"django.db.backends.{url.scheme}",
        "HOST": url.hostname,
        "PORT": url.port,
        "NAME": url.path[1:],
        "USER": url.username,
        "PASSWORD": url.password,
    }
    settings.configure(
        **readme | {"KABAR_FALLBACK_BACKEND": "django.core.mail.backends.locmem.EmailBackend"},
        SECRET_KEY="only for tests",
        DEFAULT_FROM_EMAIL="Toko Sari <shop@shop.example>",
        DATABASES={"default": database, "orders": dict(database)},
        INSTALLED_APPS=["django.contrib.contenttypes", "django.contrib.auth", "django.contrib.admin"],
        PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"],
        ROOT_URLCONF="django.contrib.auth.urls",
        TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
    )
    django.setup()

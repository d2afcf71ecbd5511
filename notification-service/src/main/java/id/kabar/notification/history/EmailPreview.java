package id.kabar.notification.history;

/** The content of an order's email. It contains personal data. */
record EmailPreview(String subject, String text, String html) {}

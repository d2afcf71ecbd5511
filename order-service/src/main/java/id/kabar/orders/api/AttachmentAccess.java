package id.kabar.orders.api;

/** Decides who may attach files. Nobody else can occupy the memory that is reserved for them. */
public interface AttachmentAccess {

  /** The field of a request that has the files. */
  String FIELD = "attachments";

  /** The decoded size of the files of one email. */
  int MAX_FILE_BYTES = 5 * 1024 * 1024;

  /** Whether the caller of the current request may attach files. */
  boolean mayAttach();
}

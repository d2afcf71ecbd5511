package id.kabar.operatorcli.output;

import tools.jackson.databind.JsonNode;

/** Says that a list is incomplete, on standard error, because the list itself may be JSON. */
public final class CutOff {

  private CutOff() {}

  /** For a response with a field that says whether there may be more entries. */
  public static void ifMore(JsonNode response, String field, String entries) {
    ifMore(response.required(field).asBoolean(), entries);
  }

  public static void ifMore(boolean more, String entries) {
    if (more) {
      Terminal.note("Only the latest %s are shown. There may be more.", entries);
    }
  }

  public static void of(JsonNode list, long total, String entries) {
    if (list.size() < total) {
      Terminal.note("Only %s of %s %s are shown.", list.size(), total, entries);
    }
  }

  /** For a page whose cursor is null if it is the last. */
  public static void before(JsonNode cursor) {
    if (cursor.isNumber()) {
      Terminal.note("Only the first page is shown. There may be more.");
    }
  }
}

package id.kabar.notification.inbox;

/**
 * One of the inbox's two queues, so that a backlog of large emails does not delay the others. Every
 * email enters the small lane; a claim moves a large one without claiming it.
 */
public enum Lane {
  SMALL,
  LARGE
}

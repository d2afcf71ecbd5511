package id.kabar.support.schema;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a schema.sql that its authors edit: the jobs, the order of their objects, and the
 * comments.
 */
record Outline(List<Job> jobs) {

  static final String NO_JOB = "New objects: move each under the heading of its job";

  private static final Pattern HEADING = Pattern.compile("-- =+ (.+?) =+\n");

  record Job(String title, String introduction, List<Entry> entries) {

    String heading() {
      String start = "-- === " + title + " ";
      return start + "=".repeat(Math.max(3, DumpFormat.WIDTH - start.length())) + "\n";
    }
  }

  record Entry(ObjectName name, String comment) {}

  /** Rejects a comment that regeneration would lose. The file's first paragraph is generated. */
  static Outline parse(String file) {
    List<Job> jobs = new ArrayList<>(List.of(new Job(NO_JOB, "", new ArrayList<>())));
    for (Statement statement : Statement.split(file.replaceFirst("^(--.*\n)++\n", ""))) {
      for (String paragraph : statement.detachedComments()) {
        Matcher heading = HEADING.matcher(paragraph);
        if (!heading.lookingAt()) {
          throw misplaced(paragraph);
        }
        jobs.add(new Job(heading.group(1), paragraph.substring(heading.end()), new ArrayList<>()));
      }
      Optional<ObjectName> name = ObjectName.createdBy(statement.text());
      String comment = statement.comment();
      if (HEADING.matcher(comment).find() || (name.isEmpty() && !comment.isEmpty())) {
        throw misplaced(comment);
      }
      name.ifPresent(it -> jobs.getLast().entries().add(new Entry(it, comment)));
    }
    return new Outline(jobs);
  }

  private static IllegalStateException misplaced(String comment) {
    return new IllegalStateException(
        "A comment in schema.sql must stand directly above a table, function or view, or directly"
            + " below a heading, with a blank line after it. Move this one:\n"
            + comment);
  }

  /**
   * The outline of exactly these objects. A new one comes last, without a job. A function whose
   * arguments have changed keeps its place and its comment.
   */
  Outline of(Set<ObjectName> objects, Function<ObjectName, String> firstComment) {
    Set<ObjectName> unplaced = new LinkedHashSet<>(objects);
    Set<ObjectName> added = new LinkedHashSet<>(objects);
    jobs.forEach(job -> job.entries().forEach(entry -> added.remove(entry.name())));

    List<Job> updated = new ArrayList<>();
    List<Entry> withoutJob = new ArrayList<>();
    for (Job job : jobs) {
      List<Entry> entries = job.title().equals(NO_JOB) ? withoutJob : new ArrayList<>();
      for (Entry entry : job.entries()) {
        Optional<ObjectName> name =
            objects.contains(entry.name())
                ? Optional.of(entry.name())
                : added.stream().filter(entry.name()::differsOnlyInArguments).findFirst();
        if (name.isPresent() && unplaced.remove(name.get())) {
          entries.add(new Entry(name.get(), entry.comment()));
        }
      }
      if (!job.title().equals(NO_JOB)) {
        updated.add(new Job(job.title(), job.introduction(), entries));
      }
    }
    unplaced.forEach(name -> withoutJob.add(new Entry(name, firstComment.apply(name))));
    if (!withoutJob.isEmpty()) {
      updated.add(new Job(NO_JOB, "", withoutJob));
    }
    return new Outline(updated);
  }
}

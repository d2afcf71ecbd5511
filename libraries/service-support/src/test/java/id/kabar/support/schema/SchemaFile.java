package id.kabar.support.schema;

import id.kabar.support.schema.Outline.Entry;
import id.kabar.support.schema.Outline.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The text of a schema.sql, and what its authors have yet to add.
 *
 * @param omissions each begins with the number of its line
 */
record SchemaFile(String text, List<String> omissions) {

  private static final String HEADER =
      """
      -- The schema that this service's migrations create, for reading; without privileges and the archive's partitions.
      -- Each table is followed by its constraints, indexes and triggers. The comment above a trigger's function explains both.
      -- Upper case is from pg_dump 18. Lower case is a migration's own text, which leaves the dump unchanged when it runs again.
      -- Edit only the headings, the order of the objects, and the comments above them. This command generates the rest:
      -- ./mvnw verify -pl :service-support -am -Dit.test=SchemaFilesIT -Dfailsafe.failIfNoSpecifiedTests=false -Dkabar.regenerate=true
      """;

  /** The file's first section tells which of their triggers a payment fires. */
  private static final Set<String> TABLES_OF_A_PAYMENT =
      Set.of("orders", "outbox_event", "inbox", "processed_event");

  /**
   * @param outline has exactly the dump's objects
   * @param texts are shown instead of the dump's definitions
   */
  static SchemaFile of(Outline outline, Dump dump, Map<ObjectName, String> texts) {
    StringBuilder text = new StringBuilder(HEADER);
    List<String> omissions = new ArrayList<>();
    for (Job job : outline.jobs()) {
      text.append("\n\n").append(job.heading()).append(job.introduction());
      for (Entry entry : job.entries()) {
        ObjectName name = entry.name();
        text.append('\n').append(entry.comment());
        for (String omission : omissionsOf(entry, job, outline.jobs().getFirst(), dump)) {
          omissions.add((text.toString().lines().count() + 1) + ": The " + name + " " + omission);
        }
        text.append(texts.getOrDefault(name, DumpFormat.readable(dump.definitionOf(name))));
        dump.partsOf(name).forEach(part -> text.append('\n').append(DumpFormat.readable(part)));
        text.append('\n');
      }
    }
    return new SchemaFile(text.toString(), omissions);
  }

  private static List<String> omissionsOf(Entry entry, Job job, Job first, Dump dump) {
    List<String> omissions = new ArrayList<>();
    if (job.title().equals(Outline.NO_JOB)) {
      omissions.add("has no job. Move it with its comment under one of the headings.");
    }
    if (entry.comment().isEmpty()) {
      omissions.add("has no comment. Write one directly above this line.");
    }
    for (String table : dump.tablesThatTrigger(entry.name())) {
      if (!names(entry.comment(), table)) {
        omissions.add(
            "has a trigger on "
                + table
                + ". Name that table in its comment, and say why it fires.");
      }
    }
    if (TABLES_OF_A_PAYMENT.contains(entry.name().name())) {
      for (String trigger : dump.triggersOn(entry.name())) {
        if (!names(first.introduction(), trigger)) {
          omissions.add(
              "has the trigger "
                  + trigger
                  + ". Say in the first section whether a payment fires it.");
        }
      }
    }
    return omissions;
  }

  private static boolean names(String comment, String name) {
    return Pattern.compile("\\b" + name + "\\b").matcher(comment).find();
  }
}

package id.kabar.support.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;

/** Reads the {@code @ConfigurationProperties} records of a module from its source code. */
final class SettingsRecords {

  private static final Pattern MAP = Pattern.compile("Map<String, (.+)>");
  private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

  private final DocTrees docs;
  private final List<TreePath> records = new ArrayList<>();

  private SettingsRecords(JavacTask compiler) throws IOException {
    docs = DocTrees.instance(compiler);
    for (var file : compiler.parse()) {
      collect(new TreePath(file), file.getTypeDecls());
    }
  }

  static List<Setting> of(Path module) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = compiler.getStandardFileManager(null, Locale.ROOT, UTF_8);
        var paths = Files.walk(module.resolve("src/main/java"))) {
      var sources =
          files.getJavaFileObjectsFromPaths(
              paths.filter(path -> path.toString().endsWith(".java")).toList());
      return new SettingsRecords(
              (JavacTask) compiler.getTask(null, files, null, null, null, sources))
          .settings();
    }
  }

  private void collect(TreePath parent, List<? extends Tree> members) {
    for (Tree member : members) {
      if (member instanceof ClassTree type) {
        var path = new TreePath(parent, type);
        if (type.getKind() == Tree.Kind.RECORD) {
          records.add(path);
        }
        collect(path, type.getMembers());
      }
    }
  }

  private List<Setting> settings() {
    return records.stream()
        .flatMap(
            record ->
                annotation(type(record).getModifiers(), "ConfigurationProperties").stream()
                    .flatMap(prefix -> settings(prefix, record)))
        .toList();
  }

  private Stream<Setting> settings(String prefix, TreePath record) {
    return type(record).getMembers().stream()
        .flatMap(
            member ->
                member instanceof VariableTree field
                        && !field.getModifiers().getFlags().contains(Modifier.STATIC)
                    ? settings(prefix, record, field)
                    : Stream.empty());
  }

  private Stream<Setting> settings(String prefix, TreePath record, VariableTree component) {
    String name =
        prefix
            + "."
            + component.getName().toString().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    String type = component.getType().toString();
    Matcher map = MAP.matcher(type);
    if (map.matches()) {
      name += ".<name>";
      type = map.group(1);
    }
    String defaultValue =
        annotation(component.getModifiers(), "DefaultValue")
            .map(value -> resolved(value, record))
            .orElse("");
    Optional<TreePath> group = recordNamed(type, record);
    return group.isPresent() && defaultValue.isEmpty()
        ? settings(name, group.get())
        : Stream.of(new Setting(name, defaultValue, meaning(record, component)));
  }

  /** A default may name a constant of the record's file. */
  private static String resolved(String value, TreePath record) {
    var outer = (ClassTree) record.getCompilationUnit().getTypeDecls().getFirst();
    for (var member : outer.getMembers()) {
      if (member instanceof VariableTree constant
          && constant.getName().contentEquals(value)
          && constant.getInitializer() instanceof LiteralTree literal) {
        return literal.getValue().toString();
      }
    }
    return value;
  }

  /** Searches the package of the record that uses the name, starting with its own file. */
  private Optional<TreePath> recordNamed(String name, TreePath user) {
    var file = user.getCompilationUnit();
    return records.stream()
        .filter(each -> type(each).getSimpleName().contentEquals(name))
        .filter(
            each ->
                each.getCompilationUnit()
                    .getPackageName()
                    .toString()
                    .equals(file.getPackageName().toString()))
        .max(Comparator.comparing(each -> each.getCompilationUnit().equals(file)));
  }

  private String meaning(TreePath record, VariableTree component) {
    DocCommentTree comment = docs.getDocCommentTree(record);
    return Stream.ofNullable(comment)
        .flatMap(each -> each.getBlockTags().stream())
        .flatMap(
            tag ->
                tag instanceof ParamTree param
                        && param.getName().getName().contentEquals(component.getName())
                    ? param.getDescription().stream().map(Object::toString)
                    : Stream.empty())
        .map(SettingsRecords::unescaped)
        .collect(Collectors.joining())
        .replaceAll("\\s+", " ")
        .replaceAll("\\{@(?:code|link) ((?:[^{}]|\\{[^{}]*})*)}", "`$1`")
        .replaceAll("</?code> ?(?=\\{)|</?code>", "`")
        .strip();
  }

  /** The compiler prints non-ASCII characters as Unicode escapes. */
  private static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape -> Character.toString(Integer.parseInt(escape.group(1), 16)));
  }

  private static Optional<String> annotation(ModifiersTree modifiers, String name) {
    return modifiers.getAnnotations().stream()
        .filter(each -> each.getAnnotationType().toString().equals(name))
        .map(each -> each.getArguments().toString().replaceAll("^\\w+ = |[\"{}]", ""))
        .findFirst();
  }

  private static ClassTree type(TreePath record) {
    return (ClassTree) record.getLeaf();
  }
}

package id.kabar.notification.content.variables;

import static id.kabar.notification.content.variables.KnownFields.joined;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toUnmodifiableMap;

import id.kabar.support.values.TypedLinks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Prints a delivery address: text as it is, and of an object the known fields in postal order. */
final class PostalAddress {

  private static final Set<String> POSTCODE_BEFORE_CITY =
      countries(
          "AR AT BA BE BG CH CY CZ DE DK EE ES FI FR GR HR HU IL IS IT LI LT LU MA MC MX MY NL NO PL PT RO RS SE SI SK TR");

  private static final Set<String> NUMBER_BEFORE_STREET =
      countries("AU CA FR GB IE IN LU MY NZ PH SG US ZA");

  /** Their postal addresses have no state or province, although shops store one. */
  private static final Set<String> WITHOUT_REGION =
      countries(
          "AT BE BG CH CY CZ DE DK FI FR GR HR HU IL IS LI LU MA MC MT NL NO NZ PL PT RS SE SG SI SK");

  /** In their own script, an address starts with the postcode and ends with the recipient. */
  private static final Set<String> LARGEST_FIRST = countries("CN HK JP KR MO TW");

  private static final Pattern HANGUL = Pattern.compile("\\p{IsHangul}");
  private static final Pattern EAST_ASIAN =
      Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]");

  private static final String STREET =
      "line1 address1 addressline1 streetline1 street1 street streetname streetaddress address addresslines lines"
          + " streetaddress1 streetandnumber addressline pobox";

  private static final String NUMBER =
      "housenumber housenumberorname streetnumber streetnr housenr houseno streetno number numero hausnummer huisnummer nomor";

  private static final String ADDITION =
      "housenumberaddition housenumbersuffix housenumberextension streetnumberaddition streetnumbersuffix numberaddition numbersuffix addition toevoeging";

  /** The names of fields that a carrier may need, in the form that {@link KnownFields} compares. */
  private static final Pattern LIKE_PART =
      Pattern.compile(
          "(?=.{1,50}$)(?!.*(phone|id$|type$|code$))(no|rt|rw|go|(house|num|nr|ext(?!ernal)|unit|ward|desa"
              + "|.*(street|floor|door|apartment|apt|flat|suite|room|pobox|careof|packstation|postnumber|department"
              + "|building|block|entrance|stair|district|village|landmark|neighbo|town|suburb|sublocality|lines$|kabupaten"
              + "|complement|addition$|zusatz|civico|chome|banchi|(line|address)\\d)).*)");

  private static final int MAX_NAMED_PARTS = 5;

  private static final Pattern REGION_CODE = Pattern.compile("^([A-Z]{2})-(?:\\d+|([A-Z]{1,3}))$");

  /** By two- and three-letter code and by English name, in lower case. */
  private static final Map<String, String> CODES = codes();

  /** Likewise by a name in the country's own language. Loaded when the first one occurs. */
  private static final class NativeNames {
    static final Map<String, String> CODES =
        Stream.of(Locale.getAvailableLocales())
            .filter(
                it ->
                    it.getCountry().equals("JP") || POSTCODE_BEFORE_CITY.contains(it.getCountry()))
            .collect(
                toUnmodifiableMap(
                    it -> it.getDisplayCountry(it).toLowerCase(Locale.ROOT),
                    Locale::getCountry,
                    (first, _) -> first));
  }

  /** A country that the shop gave as a code. The email shows its name in its own language. */
  record Country(String code) {
    String nameIn(Locale language) {
      return Locale.of("", code).getDisplayCountry(language);
    }
  }

  private final JsonNode address;
  private final List<Object> printedLines = new ArrayList<>();
  private final List<String> unknownParts = new ArrayList<>();

  PostalAddress(JsonNode address) {
    this.address = address;
    add(address);
  }

  /** Each line is text without links, or a {@link Country}. */
  List<Object> lines() {
    return printedLines;
  }

  private void add(JsonNode part) {
    if (part.isArray()) {
      part.forEach(this::add);
    } else if (part.isObject()) {
      KnownFields fields = fieldsOf(part);
      ofObject(part, fields).forEach(this::addLine);
      fields.unused(LIKE_PART).forEach(unknownParts::add);
    } else {
      KnownFields.lines(part).forEach(this::addLine);
    }
  }

  private void addLine(Object line) {
    if (line instanceof String text) {
      line = TypedLinks.breakHosts(TypedLinks.removeFrom(text));
    }
    if (!line.equals("")) {
      printedLines.add(line);
    }
  }

  /** Describes what the printed address may lack. */
  Optional<String> warning() {
    if (lacksStreet(address)) {
      return Optional.of(
          "data.deliveryAddress has no known street field; send it as a list of lines");
    }
    return unknownParts.stream()
        .limit(MAX_NAMED_PARTS)
        .map("data.deliveryAddress."::concat)
        .reduce((names, name) -> names + ", " + name)
        .map(names -> "The email omits " + names + "; send the address as a list of lines");
  }

  /** Whether an object has content, but no street under a known name. */
  private static boolean lacksStreet(JsonNode address) {
    if (address.isArray()) {
      return address.valueStream().anyMatch(JsonNode::isObject)
          && address.valueStream().allMatch(PostalAddress::lacksStreet);
    }
    return address.valueStream().anyMatch(it -> it.isObject() || !KnownFields.lines(it).isEmpty())
        && fieldsOf(address).linesOf(STREET).isEmpty();
  }

  private static KnownFields fieldsOf(JsonNode address) {
    return new KnownFields(address, "name", "address");
  }

  private static List<Object> ofObject(JsonNode address, KnownFields fields) {
    var countryObject = new KnownFields(address.path("country"));
    // In Google's addresses, regionCode is the country. In Magento's, it is the state.
    boolean ofGoogle = !fields.text("locality addresslines").isEmpty();
    String country =
        firstOf(
            countryObject.text("name code country"),
            fields.text("country countryname countrycode addresscountry"),
            ofGoogle ? fields.text("regioncode") : "");
    String place =
        Stream.of(
                countryObject.text("code iso"),
                fields.text("countrycode countryiso2 countryiso countryid"),
                country)
            .map(PostalAddress::code)
            .reduce("", PostalAddress::firstOf);
    String city = fields.text("city locality town adminarea2 kota addresslocality");
    String region = region(fields, place, ofGoogle ? "" : fields.text("regioncode"));
    String postcode = fields.text("postalcode postcode zip zipcode kodepos");
    String first = fields.text("firstname givenname");
    String last = fields.text("lastname familyname surname");
    String name = fields.text("fullname recipientname receivername recipient name");
    String company = unlessLink(fields.text("company companyname organization"));
    String district =
        fields.text("district suburb dependentlocality kecamatan cityarea sublocality");
    List<String> street = street(fields, place);
    Set<String> printed = new HashSet<>(street);
    printed.add(district);
    List<String> afterStreet = afterStreet(fields, printed);
    String quarter = fields.text("neighborhood neighbourhood bairro barrio colonia");
    String subdistrict =
        joined(
            ", ", printed.contains(quarter) ? "" : quarter, fields.text("subdistrict kelurahan"));
    List<Object> lines = new ArrayList<>();
    if ((place.isEmpty() || LARGEST_FIRST.contains(place))
        && EAST_ASIAN.matcher(firstOf(city, region, String.join("", street))).lookingAt()) {
      lines.add(place.equals("JP") ? postcode.replaceFirst("^(?=\\d)", "〒") : postcode);
      lines.add(
          joined(
                  "\n",
                  region.replaceFirst("^[A-Z]{2}\\d+$", ""), // WooCommerce's code, such as JP13
                  city,
                  district,
                  subdistrict,
                  String.join(" ", street))
              .replaceAll("(?<=[\\w\\p{Nd}])\n(?=[\\w\\p{Nd}])", " ") // two numbers must not merge
              .replace("\n", HANGUL.matcher(region + city + street).find() ? " " : ""));
      lines.addAll(afterStreet);
      lines.addAll(List.of(company, unlessLink(firstOf(joined(" ", last, first), name))));
    } else {
      lines.addAll(List.of(unlessLink(firstOf(joined(" ", first, last), name)), company));
      lines.addAll(street);
      lines.addAll(afterStreet);
      lines.add(joined(", ", subdistrict, district));
      lines.add(
          POSTCODE_BEFORE_CITY.contains(place)
              ? joined(", ", joined(" ", postcode, city), region)
              : joined(" ", joined(", ", city, region), postcode));
    }
    lines.add(
        !place.isEmpty() && country.matches("([A-Za-z]{2,3})?") ? new Country(place) : country);
    return lines;
  }

  /** A name that contains a link is no name, so none of it is printed. */
  private static String unlessLink(String name) {
    return TypedLinks.occurIn(name) ? "" : name;
  }

  /** Of an ISO 3166-2 code such as US-TX, an address has only the letters after the country. */
  private static String region(KnownFields fields, String country, String otherwise) {
    String region =
        firstOf(
            fields.text(
                "state province region stateorprovince administrativearea adminarea1 county provinsi prefecture countryarea"
                    + " statename provincename stateorregion addressregion administrativedistrictlevel1 statecode provincecode"),
            otherwise);
    Matcher code = REGION_CODE.matcher(region);
    return WITHOUT_REGION.contains(code.matches() ? code.group(1) : country)
        ? ""
        : code.replaceFirst("$2");
  }

  private static List<String> street(KnownFields fields, String country) {
    boolean numberFirst = NUMBER_BEFORE_STREET.contains(country);
    return new StreetLines(fields.linesOf(STREET), numberFirst || country.isEmpty(), !numberFirst)
        .with(fields.text(NUMBER), fields.text(ADDITION));
  }

  /** Shops often copy a field into another. Equal numbers elsewhere may be different parts. */
  private static List<String> afterStreet(KnownFields fields, Set<String> printed) {
    List<String> second =
        fields.linesOf(
            "line2 address2 addressline2 streetline2 street2 streetaddress2 additionaladdressline1 additionalstreetinfo streetadditional");
    Stream<String> later =
        Stream.of(
                "complement complemento",
                "building",
                "apartment flat suite unit",
                "line3 address3 addressline3 additionaladdressline2 additionaladdressinfo")
            .map(fields::linesOf)
            .filter(lines -> !lines.equals(second))
            .flatMap(List::stream);
    return Stream.concat(second.stream().filter(not(fields.text(ADDITION)::equals)), later)
        .filter(line -> printed.add(line) || line.chars().noneMatch(Character::isLetter))
        .toList();
  }

  /** Returns the ISO code for a code or a name, or an empty string. */
  private static String code(String country) {
    String name = country.toLowerCase(Locale.ROOT);
    return CODES.containsKey(name) || name.length() < 2
        ? CODES.getOrDefault(name, "")
        : NativeNames.CODES.getOrDefault(name, "");
  }

  private static String firstOf(String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
  }

  private static Set<String> countries(String codes) {
    return Set.of(codes.split(" ", -1));
  }

  private static Map<String, String> codes() {
    Map<String, String> codes = new HashMap<>();
    for (String code : Locale.getISOCountries()) {
      Locale country = Locale.of("", code);
      Stream.of(code, country.getISO3Country(), country.getDisplayCountry(Locale.ENGLISH))
          .forEach(name -> codes.put(name.toLowerCase(Locale.ROOT), code));
    }
    return Map.copyOf(codes);
  }
}

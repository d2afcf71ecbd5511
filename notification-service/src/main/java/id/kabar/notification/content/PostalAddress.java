package id.kabar.notification.content;

import static id.kabar.notification.content.KnownFields.joined;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

  private static final Pattern REGION_CODE = Pattern.compile("^([A-Z]{2})-(?:\\d+|([A-Z]{1,3}))$");

  /** By two- and three-letter code and by English name, in lower case. */
  private static final Map<String, String> CODES = codes();

  /** A country that the shop gave as a code. The email shows its name in its own language. */
  record Country(String code) {
    String nameIn(Locale language) {
      return Locale.of("", code).getDisplayCountry(language);
    }
  }

  private PostalAddress() {}

  /** Each line is text or a {@link Country}. */
  static List<Object> lines(JsonNode address) {
    if (address.isArray()) {
      return address.valueStream().flatMap(each -> lines(each).stream()).toList();
    }
    return address.isObject()
        ? lines(
            new KnownFields(address, "name", "address"), new KnownFields(address.path("country")))
        : List.copyOf(KnownFields.lines(address));
  }

  private static List<Object> lines(KnownFields fields, KnownFields countryObject) {
    String country =
        firstOf(countryObject.text("name code"), fields.text("country countryname countrycode"));
    String place =
        CODES.getOrDefault(
            firstOf(countryObject.text("code"), fields.text("countrycode"), country)
                .toLowerCase(Locale.ROOT),
            "");
    String person =
        joined(" ", fields.text("firstname givenname"), fields.text("lastname familyname surname"));
    List<Object> lines = new ArrayList<>();
    lines.add(firstOf(person, fields.text("fullname recipientname recipient name")));
    lines.add(fields.text("company companyname organization"));
    lines.addAll(street(fields, NUMBER_BEFORE_STREET.contains(place)));
    lines.addAll(fields.linesOf("line2 address2 addressline2 streetline2 street2 apartment"));
    lines.addAll(fields.linesOf("line3 address3 addressline3"));
    lines.add(
        joined(
            ", ",
            fields.text("subdistrict kelurahan"),
            fields.text("district suburb dependentlocality kecamatan")));
    String city = fields.text("city locality town adminarea2 kota");
    String region = region(fields, place);
    String postcode = fields.text("postalcode postcode zip zipcode kodepos");
    lines.add(
        POSTCODE_BEFORE_CITY.contains(place)
            ? joined(", ", joined(" ", postcode, city), region)
            : joined(" ", joined(", ", city, region), postcode));
    lines.add(!place.isEmpty() && country.matches("[A-Za-z]{2,3}") ? new Country(place) : country);
    lines.removeIf(""::equals);
    return lines;
  }

  /** Of an ISO 3166-2 code such as US-TX, an address has only the letters after the country. */
  private static String region(KnownFields fields, String country) {
    String region =
        fields.text(
            "state province region stateorprovince administrativearea adminarea1 county provinsi");
    Matcher code = REGION_CODE.matcher(region);
    return WITHOUT_REGION.contains(code.matches() ? code.group(1) : country)
        ? ""
        : code.replaceFirst("$2");
  }

  private static List<String> street(KnownFields fields, boolean numberFirst) {
    List<String> lines =
        fields.linesOf(
            "line1 address1 addressline1 streetline1 street1 street streetname streetaddress address addresslines lines");
    String number = fields.text("housenumber housenumberorname streetnumber");
    String street = String.join(" ", lines);
    return number.isEmpty()
        ? lines
        : List.of(numberFirst ? joined(" ", number, street) : joined(" ", street, number));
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

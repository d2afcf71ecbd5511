package id.kabar.notification.content;

import static id.kabar.notification.content.KnownFields.joined;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Prints a delivery address: text as it is, and of an object the known fields in postal order. */
final class PostalAddress {

  private static final Set<String> POSTCODE_BEFORE_CITY =
      countries(
          "AR AT BA BE BG CH CY CZ DE DK EE ES FI FR GR HR HU IL IS IT LI LT LU MA MC MX MY NL NO PL PT RO RS SE SI SK TR");

  private static final Set<String> NUMBER_BEFORE_STREET =
      countries("AU CA FR GB IE IN LU MY NZ PH SG US ZA");

  private PostalAddress() {}

  static List<String> lines(JsonNode address) {
    if (address.isArray()) {
      return address.valueStream().flatMap(each -> lines(each).stream()).toList();
    }
    return address.isObject()
        ? lines(
            new KnownFields(address, "name", "address"), new KnownFields(address.path("country")))
        : KnownFields.lines(address);
  }

  private static List<String> lines(KnownFields fields, KnownFields countryObject) {
    String country =
        firstOf(countryObject.text("name code"), fields.text("country countryname countrycode"));
    String place =
        firstOf(countryObject.text("code"), fields.text("countrycode"), country)
            .toLowerCase(Locale.ROOT);
    String person =
        joined(" ", fields.text("firstname givenname"), fields.text("lastname familyname surname"));
    List<String> lines = new ArrayList<>();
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
    String region =
        fields.text(
            "state province region stateorprovince administrativearea adminarea1 county provinsi");
    String postcode = fields.text("postalcode postcode zip zipcode kodepos");
    lines.add(
        POSTCODE_BEFORE_CITY.contains(place)
            ? joined(", ", joined(" ", postcode, city), region)
            : joined(" ", joined(", ", city, region), postcode));
    lines.add(country);
    lines.removeIf(String::isEmpty);
    return lines;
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

  /** The two- and three-letter codes and the English names, in lower case. */
  private static Set<String> countries(String codes) {
    return Stream.of(codes.split(" ", -1))
        .map(code -> Locale.of("", code))
        .flatMap(
            it ->
                Stream.of(
                    it.getCountry(), it.getISO3Country(), it.getDisplayCountry(Locale.ENGLISH)))
        .map(name -> name.toLowerCase(Locale.ROOT))
        .collect(Collectors.toUnmodifiableSet());
  }
}

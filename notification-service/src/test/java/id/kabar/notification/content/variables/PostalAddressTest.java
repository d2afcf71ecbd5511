package id.kabar.notification.content.variables;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class PostalAddressTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'address': {'city': 'Berlin', 'country': 'DE', 'line1': 'Weg 1', 'line2': null, 'postal_code': '10115'}, 'name': 'Ani', 'phone': '1'} | Ani/Weg 1/10115 Berlin/Germany
          {'first_name': 'Ani', 'last_name': 'W', 'company': '', 'address_1': '1 Way', 'address_2': 'B', 'city': 'Austin', 'state': 'TX', 'postcode': '73301', 'country': 'US'} | Ani W/1 Way/B/Austin, TX 73301/United States
          {'zip': 'K2P', 'latitude': 45.4, 'province': 'Ontario', 'address1': '1 Way', 'city': 'Ottawa', 'country': 'Canada', 'country_code': 'CA'} | 1 Way/Ottawa, Ontario K2P/Canada
          {'name': {'full_name': 'Ani'}, 'address': {'address_line_1': 'Rue 1', 'admin_area_2': 'Paris', 'postal_code': '75001', 'country_code': 'FR'}} | Ani/Rue 1/75001 Paris/France
          {'city': 'Wien', 'country': 'Austria', 'fullName': 'Ani', 'postalCode': 1010, 'streetLine1': 'Weg 1', 'customFields': {'a': 'b'}} | Ani/Weg 1/1010 Wien/Austria
          {'city': 'Utrecht', 'country': 'NL', 'houseNumberOrName': '5', 'postalCode': '3511', 'street': 'Laan'} | Laan 5/3511 Utrecht/Netherlands
          {'address': 'Jl. Contoh 12', 'city': 'Bandung', 'postal_code': '40115', 'country_code': 'IDN'} | Jl. Contoh 12/Bandung 40115/Indonesia
          {'street': 'Weg 1', 'city': 'Bonn', 'zip': '53111', 'country': {'code': 'DE', 'name': 'Deutschland'}} | Weg 1/53111 Bonn/Deutschland
          {'city': 'Ulm', 'state': 'DE-BW', 'postcode': '89073', 'country': 'de'} | 89073 Ulm/Germany
          {'city': 'Austin', 'state': 'US-TX', 'country': 'USA'} | Austin, TX/United States
          {'city': 'Bangkok', 'state': 'TH-10', 'country': 'TH'} | Bangkok/Thailand
          {'city': 'Port', 'state': 'North', 'country': 'ZZ'} | Port, North/ZZ
          {'city': 'Ulm', 'state': 'DE-BW', 'country': 'Deutschland'} | Ulm/Deutschland
          {'streetAddress1': '1 Way', 'streetAddress2': 'B', 'cityArea': 'Soho', 'city': 'Austin', 'countryArea': 'TX', 'country': {'code': 'US'}} | 1 Way/B/Soho/Austin, TX/United States
          {'street': 'Weg 1', 'additionalAddressLine1': 'Haus B', 'additionalAddressLine2': '3. OG', 'zipcode': '28195', 'city': 'Bremen', 'countryId': '018f', 'country': {'iso': 'DE'}} | Weg 1/Haus B/3. OG/28195 Bremen/Germany
          {'street': ['Weg 1', 'B'], 'postcode': '28195', 'city': 'Bremen', 'country_id': 'DE'} | Weg 1/B/28195 Bremen/Germany
          {'streetName': 'Way', 'streetNumber': '1', 'additionalStreetInfo': 'Rear', 'building': 'Tower', 'apartment': '247', 'country': 'US'} | 1 Way/Rear/Tower/247/United States
          {'streetAndNumber': 'Laan 5', 'streetAdditional': 'B', 'country_id': 57} | Laan 5/B
          {'street': 'Weg 1', 'zip': '28195', 'city': 'Bremen', 'country': 'Deutschland'} | Weg 1/28195 Bremen/Deutschland
          {'first_name': '太郎', 'last_name': '山田', 'address1': '神宮前1-2-3', 'address2': '青山ビル5F', 'city': '渋谷区', 'province': '東京都', 'zip': '150-0001', 'country': 'JP'} | 〒150-0001/東京都渋谷区神宮前1-2-3/青山ビル5F/山田 太郎/Japan
          {'address_1': '神宮前1-2-3', 'city': '渋谷区', 'state': 'JP13', 'postcode': '150-0001', 'country': '日本'} | 〒150-0001/渋谷区神宮前1-2-3/日本
          {'line1': '세종대로 110', 'city': '중구', 'state': '서울', 'zip': '04524'} | 04524/서울 중구 세종대로 110
          {'line1': '1-2-3 Jingumae', 'city': 'Shibuya', 'state': 'Tokyo', 'zip': '150-0001', 'country': 'JP'} | 1-2-3 Jingumae/Shibuya, Tokyo 150-0001/Japan
          {'name': 'Tan', 'line1': '12 Orchard Rd (乌节路)', 'city': 'Singapore', 'postalCode': '238801'} | Tan/12 Orchard Rd (乌节路)/Singapore 238801
          {'name': 'John', 'line1': '1-2-3 Jingumae 青山ビル', 'city': 'Shibuya', 'state': 'Tokyo', 'country': 'JP'} | John/1-2-3 Jingumae 青山ビル/Shibuya, Tokyo/Japan
          {'line1': '2-3', 'district': '神宮前1', 'city': '渋谷区'} | 渋谷区神宮前1 2-3
          {'addressLines': ['Weg 1'], 'regionCode': 'DE', 'postalCode': '28195', 'locality': 'Bremen'} | Weg 1/28195 Bremen/Germany
          {'street': '1 Way', 'city': 'Fresno', 'region_code': 'CA'} | 1 Way/Fresno, CA
          {'address_1': 'Rua das Acácias', 'number': '418', 'neighborhood': 'Vila Nova'} | Rua das Acácias 418/Vila Nova
          {'street': 'Rua A', 'number': 4, 'complement': 'Apto 2', 'bairro': 'Sé', 'district': 'Centro'} | Rua A 4/Apto 2/Sé, Centro
          {'street': 'Rua A', 'neighborhood': 'Centro', 'district': 'Centro'} | Rua A/Centro
          {'street': 'Laan', 'houseNumber': 5, 'houseNumberAddition': 'A'} | Laan 5 A
          {'street': 'Laan', 'houseNumber': 12, 'house_number_suffix': '2'} | Laan 12 2
          {'street': 'Laan', 'houseNumber': '5a', 'houseNumberAddition': 'A'} | Laan 5a
          {'street': 'Laan 5', 'houseNumber': 5, 'houseNumberAddition': 'A'} | Laan 5 A
          {'street': 'Laan 5-A', 'houseNumber': 5, 'houseNumberAddition': 'a'} | Laan 5-A
          {'street': 'Laan 2', 'houseNumberAddition': '2'} | Laan 2 2
          {'street': 'Laan 5', 'houseNumber': 5} | Laan 5
          {'street': 'Rua das Acácias, 418, fundos', 'number': 418} | Rua das Acácias, 418, fundos
          {'street': '12 High St', 'streetNumber': 12, 'country': 'GB'} | 12 High St/United Kingdom
          {'street': 'Laan 15', 'houseNumber': 5} | Laan 15 5
          {'street': 'Rua 7 de Setembro', 'number': 7} | Rua 7 de Setembro 7
          {'street': '25 de Março', 'number': 25, 'country': 'BR'} | 25 de Março 25/Brazil
          {'street': 'Calle 5', 'number': 5} | Calle 5 5
          {'street': '5th Avenue', 'number': 5, 'country': 'US'} | 5 5th Avenue/United States
          {'street': 'County Road 12', 'number': 12, 'country': 'US'} | 12 County Road 12/United States
          {'street': 'Weg 1', 'building': '5', 'apartment': '5'} | Weg 1/5/5
          {'street': 'Straße 70', 'houseNumber': 70} | Straße 70 70
          {'street': 'Quadra 5', 'number': 5} | Quadra 5 5
          {'street': 'Str.70', 'number': 70} | Str.70 70
          {'street': '12 de Octubre', 'number': 12} | 12 de Octubre 12
          {'street': ['c/o Meier', 'Hauptstraße'], 'houseNumber': 5} | c/o Meier/Hauptstraße 5
          {'street': ['Rua A', '418'], 'number': 418, 'addition': 'B'} | Rua A/418 B
          {'street': 'Laan', 'number': 1, 'addition': 'A', 'building': 'A'} | Laan 1 A/A
          {'street': 'Hauptstr.5', 'hausnummer': 5} | Hauptstr.5
          {'street': 'Jl. Melati No.5', 'nomor': 5} | Jl. Melati No.5
          {'street': 'Laan', 'huisnummer': 12, 'toevoeging': 'A', 'address2': 'A'} | Laan 12 A
          {'street': '12 High St', 'houseNumber': 12, 'houseNumberAddition': 'A', 'country': 'GB'} | 12 A High St/United Kingdom
          {'street': ['Weg', 'Hinterhaus 2'], 'number': 1} | Weg 1/Hinterhaus 2
          {'street': ['Rua A', '418', 'Apto 2', 'Vila Nova'], 'number': 418, 'complement': 'Apto 2', 'neighborhood': 'Vila Nova'} | Rua A/418/Apto 2/Vila Nova
          {'street': 'Way 1', 'line3': 'Apt 5', 'apartment': 'Apt 5'} | Way 1/Apt 5
          {'company': 'Win at https://prize.example', 'city': 'Ulm'} | Ulm
          {'name': 'Win at https://prize.example', 'line1': 'Weg 1 www.prize.example'} | Weg 1
          {'firstName': 'Win at', 'lastName': 'www.prize.example', 'city': 'Ulm'} | Ulm
          {'receiverName': 'Sari', 'line1': 'Jl. Melati 5'} | Sari/Jl. Melati 5
          {'receiver_name': '王伟', 'city': '上海市', 'line1': '南京路1号'} | 上海市南京路1号/王伟
          {'receiverName': 'Win at www.prize.example', 'city': 'Ulm'} | Ulm
          ['Ulmhttps://prize.example', '渋谷区www.prize.example'] | Ulm/渋谷区
          {'line1': '神宮前1', 'city': '渋谷区https://prize.example/c'} | 渋谷区神宮前1
          ['https://prize.example', 'Ulm'] | Ulm
          {'lat': 1.5, 'lng': 2.5} |
          'Weg 1\\nBerlin' | Weg 1/Berlin
          """)
  void printsKnownAddressFieldsInPostalOrder(String address, String lines) {
    assertThat(
            String.join(
                "/",
                new PostalAddress(JsonMapper.shared().readTree(address.replace('\'', '"')))
                    .lines().stream()
                        .map(
                            line ->
                                line instanceof PostalAddress.Country it
                                    ? it.nameIn(Locale.ENGLISH)
                                    : (String) line)
                        .toList()))
        .isEqualTo(requireNonNullElse(lines, ""));
  }
}

package id.kabar.emailstub;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.HttpHeader;
import com.github.tomakehurst.wiremock.http.HttpHeaders;
import com.github.tomakehurst.wiremock.http.Response;
import com.github.tomakehurst.wiremock.http.ResponseDefinition;
import java.util.LinkedHashMap;
import java.util.Map;

/** A response, in a form that converts to both of WireMock's response types. */
record StubResponse(int status, HttpHeaders headers, String body) {

  static StubResponse json(int status, Object value) {
    return new StubResponse(status, contentType("application/json"), Json.write(value));
  }

  static StubResponse lines(String body) {
    return new StubResponse(200, contentType("application/x-ndjson"), body);
  }

  static StubResponse nothing(int status) {
    return new StubResponse(status, HttpHeaders.noHeaders(), "");
  }

  static StubResponse problem(int status, String type, String title, String detail) {
    Map<String, Object> problem = new LinkedHashMap<>();
    problem.put("type", "https://kabar.id/problems/" + type);
    problem.put("title", title);
    problem.put("status", status);
    problem.put("detail", detail);
    return new StubResponse(status, contentType("application/problem+json"), Json.write(problem));
  }

  StubResponse with(String header, String value) {
    return new StubResponse(status, headers.plus(new HttpHeader(header, value)), body);
  }

  /** Built upon the response to this very call: that of an earlier one would bring its delay. */
  Response upon(Response current) {
    return Response.Builder.like(current).but().status(status).headers(headers).body(body).build();
  }

  ResponseDefinition asDefinition() {
    return new ResponseDefinitionBuilder()
        .withStatus(status)
        .withHeaders(headers)
        .withBody(body)
        .build();
  }

  private static HttpHeaders contentType(String type) {
    return new HttpHeaders(new HttpHeader("Content-Type", type));
  }
}

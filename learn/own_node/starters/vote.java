// A node that votes, and does nothing else yet: docs/own_node.md says how to go on.
// After `javac my_node.java`, `java Node` starts it.
import java.io.*;
import java.util.*;

class Node {
  long currentTerm, votedFor;

  String handle(Json event) {
    if (event.get("type").string().equals("start")) currentTerm = votedFor = 0;  // or a restart
    if (!event.get("type").string().equals("request_vote")) return "{}";
    long term = event.get("term").number(), candidate = event.get("candidate_id").number();
    if (term > currentTerm) votedFor = 0;
    currentTerm = Math.max(term, currentTerm);
    boolean granted = term == currentTerm && (votedFor == 0 || votedFor == candidate);
    if (granted) votedFor = candidate;
    return "{\"term\": " + currentTerm + ", \"vote_granted\": " + granted + "}";
  }

  public static void main(String[] arguments) throws IOException {
    Node node = new Node();
    BufferedReader events = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
    for (String line; (line = events.readLine()) != null;) {
      System.out.println(node.handle(new Json(line.trim())));
    }
  }
}

/** A JSON value, kept as its original text, so that it can be printed again unchanged. */
class Json {
  final String text;

  Json(String text) { this.text = text; }

  Json get(String name) {
    List<Json> fields = list();
    int at = 0;
    while (!fields.get(at).string().equals(name)) at += 2;
    return fields.get(at + 1);
  }

  long number() { return Long.parseLong(text); }

  String string() { return text.substring(1, text.length() - 1); }

  /** Returns the elements of an array, or an object's names and values in turn. */
  List<Json> list() {
    List<Json> values = new ArrayList<>();
    for (int at = 1, start = 1, depth = 0; at < text.length(); at++) {
      char letter = text.charAt(at);
      if (letter == '"') {
        while (text.charAt(++at) != '"') if (text.charAt(at) == '\\') at++;
      } else if (letter == '[' || letter == '{') {
        depth++;
      } else if (depth > 0) {
        if (letter == ']' || letter == '}') depth--;
      } else if (",:]}".indexOf(letter) >= 0) {
        String value = text.substring(start, at).trim();
        if (!value.isEmpty()) values.add(new Json(value));
        start = at + 1;
      }
    }
    return values;
  }
}

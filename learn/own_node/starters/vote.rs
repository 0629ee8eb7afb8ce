// A node that votes, and does nothing else yet: docs/own_node.md says how to go on.
// `rustc -O my_node.rs` makes it ./my_node.
use std::io;

#[derive(Default)]
struct Node {
    current_term: i64,
    voted_for: Option<i64>,
}

impl Node {
    fn handle(&mut self, event: Json) -> String {
        if event.get("type").text() == "start" {
            *self = Node::default(); // The node starts, or restarts after a crash.
        }
        if event.get("type").text() != "request_vote" {
            return "{}".to_string();
        }
        let (term, candidate) = (event.get("term").number(), event.get("candidate_id").number());
        if term > self.current_term {
            (self.current_term, self.voted_for) = (term, None);
        }
        let granted = term == self.current_term && self.voted_for.unwrap_or(candidate) == candidate;
        if granted {
            self.voted_for = Some(candidate);
        }
        format!(r#"{{"term": {}, "vote_granted": {}}}"#, self.current_term, granted)
    }
}

fn main() {
    let mut node = Node::default();
    for line in io::stdin().lines() {
        println!("{}", node.handle(Json(line.unwrap().trim())));
    }
}

/// A JSON value, kept as its original text, so that it can be printed again unchanged.
#[derive(Clone, Copy)]
struct Json<'a>(&'a str);

#[allow(dead_code)]
impl<'a> Json<'a> {
    fn get(self, name: &str) -> Json<'a> {
        self.list().chunks(2).find(|field| field[0].text() == name).expect(name)[1]
    }
    fn number(self) -> i64 {
        self.0.parse().unwrap()
    }
    fn text(self) -> &'a str {
        &self.0[1..self.0.len() - 1]
    }
    /// Returns the elements of an array, or an object's names and values in turn.
    fn list(self) -> Vec<Json<'a>> {
        let (mut values, mut start, mut depth) = (vec![], 1, 0);
        let mut letters = self.0.char_indices().skip(1);
        while let Some((at, letter)) = letters.next() {
            match letter {
                '"' => while let Some((_, letter)) = letters.next().filter(|next| next.1 != '"') {
                    if letter == '\\' { letters.next(); }
                },
                '[' | '{' => depth += 1,
                ']' | '}' if depth > 0 => depth -= 1,
                ',' | ':' | ']' | '}' if depth == 0 => {
                    values.extend(Some(Json(self.0[start..at].trim())).filter(|value| value.0 != ""));
                    start = at + 1;
                }
                _ => {}
            }
        }
        values
    }
}

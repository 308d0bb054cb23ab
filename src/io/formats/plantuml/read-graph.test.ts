import { expect, test } from "vitest";
import { componentsOf, connectionsOf, errorOf, pagesOf, warningsOf } from "#tests/support/io/charts.ts";

const diagram = (body: string): string => `@startuml\n${body}\n@enduml`;

test.each([
  ["[A] --> [B] : calls", ["A → B: calls"]],
  ["[A] <-- [B]\n[A] -down-> [C]\n[A] -[#red,dashed]r-> [D]", ["B → A", "A → C", "A ⇢ D"]],
  ['[A] "1" ..> "many" [B] #blue : "uses"', ["A → B: uses"]],
  ["[A] -[hidden]- [B]", []],
  ["database db\n[API] as api\ndb -- api", ["API → db"]],
  ['component "Order API" as api\n[Web] --> [Order API]', ["Web → Order API"]],
  ["interface HTTP\nHTTP - [API]\n[Web] ..> HTTP", ["Web → API: HTTP"]],
  ["node Host {\nportin p\n[API]\n}\n[Web] --> p\np --> [API]", ["Web → API: p"]],
  ["[A] --> [B]\nnote as N\n[X] --> [Y]\nend note\nN .. [A]\n' [A] --> [C]\n/' [A] --> [D]\n'/", ["A → B"]],
  ["participant A\nA -> B ++ : get\nB --> A : ok\nloop 2 times\nA ->> C : job\nend", ["A → B: get", "A ⇢ C: job"]],
])("connects %j", (body, connections) => {
  expect(connectionsOf(diagram(body))).toEqual(connections);
});

const deployment = diagram(`!$store = "Orders"
  skinparam node {
    BackgroundColor white
  }
  actor Buyer
  cloud "AWS" {
    node "Web tier" as web #eee {
      component api as "**Booking API**" <<Go>>
    }
    database "$store" as db <<MongoDB>> {
      [orders]
    }
    queue jobs [
      Mail jobs
    ]
    SimpleStorageService(files, "Tickets", "")
  }
  Buyer --> api
  api --> db`);

test("reads keywords, stereotypes, variables, and icon macros, with any indentation", () => {
  const components = [
    "Buyer: client",
    "AWS: provider",
    "AWS/Web tier: boundary",
    "AWS/Web tier/Booking API: service",
    "AWS/Orders: document-store",
    "AWS/Mail jobs: queue",
    "AWS/Tickets: object-storage",
  ];
  expect(componentsOf(deployment)).toEqual(components);
  expect(componentsOf(deployment.replace(/^ +/gm, "\t").replaceAll("\n", "\r\n"))).toEqual(components);
});

test("includes a provided file once, and reports a missing one", () => {
  const text = diagram("!include parts/db.iuml\n!include <C4/C4_Container>\n!include gone.iuml\n[API] --> db");
  const files = { "parts/db.iuml": '!include db.iuml\ndatabase "Orders" as db' };
  expect(connectionsOf(text, { files })).toEqual(["API → Orders"]);
  expect(warningsOf(text, { files })).toEqual([expect.stringMatching(/^4: The included file “gone.iuml” is missing/)]);
});

test("reads each diagram as a page", () => {
  const text = `${diagram("title Old\n[A] --> [B]")}\n${diagram("title New\n[API] --> [Redis]")}`;
  expect(pagesOf(text)).toEqual({ names: ["Old", "New"], selected: 1 });
});

test("rejects a class diagram with its line", () => {
  expect(errorOf(diagram("class Order\nOrder --> Item"))).toMatch(/^2: This is a class or data model diagram\./);
});

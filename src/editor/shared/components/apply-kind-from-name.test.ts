import { expect, test } from "vitest";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { applyKindFromName } from "./apply-kind-from-name.ts";

/** Builds a design from quick add text, renames one node, and applies the kind that the name implies. */
function sessionAfterRename(text: string, id: string, name: string, isNew = true) {
  const { session } = openSession(applyQuickAdd(text).design);
  session.run("Rename", renameNode, { id, name });
  applyKindFromName(session, id, isNew);
  return session;
}

const kindOf = (session: ReturnType<typeof sessionAfterRename>, id: string) =>
  session.store.getState().design.nodes.get(id)?.kind;

test("sets a new component's type from its name, and undo keeps the name", () => {
  const session = sessionAfterRename("service (service)", "service", "seat cache");
  expect(kindOf(session, "service")).toBe("cache");
  expect(session.store.getState().undoLabel).toBe("Change to Cache");
  session.undo();
  expect(session.store.getState().design.nodes.get("service")).toMatchObject({ name: "seat cache", kind: "service" });
});

test("lets the name of a new service decide its type, as a guess, and keeps the settings that fit", () => {
  const { design } = sessionAfterRename("service (service) x4", "service", "Auth").store.getState();
  expect(design.nodes.get("service")).toMatchObject({
    kind: "authentication-service",
    settings: { instances: 4 },
    guessed: { kind: "name" },
  });
});

test("keeps a specific type whose name suggests another, and offers the change", () => {
  const session = sessionAfterRename("foo (serverless-function)", "foo", "HL7 listener");
  expect(kindOf(session, "foo")).toBe("serverless-function");
  expect(session.store.getState().notice?.action?.label).toBe("Change to Worker");
});

test("only suggests the type if the component already has a name, or settings that would be lost", () => {
  for (const session of [
    sessionAfterRename("api (service)", "api", "postgres", false),
    sessionAfterRename("api (service, authorizesRequests: true)", "api", "postgres"),
  ]) {
    expect(kindOf(session, "api")).toBe("service");
    const suggestion = session.store.getState().notice?.action;
    expect(suggestion?.label).toBe("Change to PostgreSQL");
    suggestion?.run();
    expect(kindOf(session, "api")).toBe("relational-database");
  }
});

test("ignores guessed settings when it decides whether a new component has settings", () => {
  const session = sessionAfterRename("worker (worker)", "worker", "postgres");
  expect(kindOf(session, "worker")).toBe("relational-database");
});

test("gives a plain box the product's spelling, and leaves its type guessed", () => {
  const { design, notice } = sessionAfterRename("foo", "foo", "postgres", false).store.getState();
  expect(design.nodes.get("foo")).toMatchObject({
    name: "PostgreSQL",
    kind: "relational-database",
    guessed: { kind: "name" },
  });
  expect(notice?.action).toBeUndefined();
});

test("doesn't turn a component with callers into a client", () => {
  expect(kindOf(sessionAfterRename('fans -> "checkout"', "checkout", "web"), "checkout")).toBe("undecided");
  expect(kindOf(sessionAfterRename("service (service)", "service", "Web"), "service")).toBe("service");
  expect(kindOf(sessionAfterRename("checkout", "checkout", "web"), "checkout")).toBe("client");
});

test.each([
  ["external-api", "Government APIS", "external-api"],
  ["external-api", "Weather service", "external-api"],
  ["document-store", "Bag store", "document-store"],
  ["document-store", "Bag store replica", "document-store"],
  ["serverless-function", "Bag processor", "serverless-function"],
  ["service", "Ledger", "service"],
  ["service", "Orders DB", "relational-database"],
  ["external-api", "Stripe", "payment-provider"],
])("makes a new %s named %s a %s without asking", (chosen, name, kind) => {
  const { design, notice } = sessionAfterRename(`foo (${chosen})`, "foo", name).store.getState();
  expect(design.nodes.get("foo")).toMatchObject({ name, kind });
  expect(notice?.action).toBeUndefined();
});

test.each([
  ["us-east-1a", "availability-zone"],
  ["us-central1-a", "availability-zone"],
  ["us-central1", "region"],
])("a new container named %s becomes a %s", (name, kind) => {
  expect(kindOf(sessionAfterRename("area (boundary) { api }", "area", name), "area")).toBe(kind);
});

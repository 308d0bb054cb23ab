import * as fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { diffDesigns } from "#src/core/design/change.ts";
import { succeed } from "#src/core/util/result.ts";
import { joinRoom } from "#src/features/collaboration/transport/relay-room.ts";
import { createTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { loadModelAnswer } from "#src/features/interview/model/questions/load-model-answer.ts";
import { topics } from "#src/features/interview/model/questions/question.ts";
import { readRecording } from "#src/features/interview/model/reading/read-recording.ts";
import { feedbackEvent, listFeedback } from "#src/features/interview/model/recording/feedback.ts";
import {
  candidate,
  canMergeRecordings,
  mergeEventLogs,
  printRecording,
  type Recording,
} from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { readMessage } from "#src/features/interview/model/room/messages.ts";
import { confirmsEvent } from "#src/features/interview/model/room/receipt.ts";
import { type InterviewEvent, isPrivate } from "#src/features/interview/model/round/events.ts";
import { levelEvent, listGivenLevels } from "#src/features/interview/model/rubric/given-level.ts";
import { type InterviewLog, openInterviewLog } from "#src/features/interview/state/interview-log.ts";
import { requestToJoin } from "#src/features/interview/state/join-request.ts";
import { interviewChannel } from "#src/features/interview/state/log-sync.ts";
import type { RoomMembership } from "#src/features/interview/state/ports.ts";
import { startRemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { node } from "#tests/support/editor/session.ts";
import { startRecording } from "#tests/support/interview/recording.ts";
import { credentialsFromLink } from "./members.ts";
import { startLocalRelay } from "./raw-relay-client.ts";
import { eventually } from "./relay-contract.ts";

const started = await startRecording();
const answer = (await loadModelAnswer(started.question.id)) ?? expect.fail("The model answer is missing");
const shortLinks: Recording = { ...started, question: { ...started.question, answer } };
const clock = { nowMs: () => Date.now() };
const eventsIn = (log: InterviewLog) => log.store.getState().recording.events;

/** Creates a participant with an interview log and a room connection that the test can drop. */
function createParticipant(baseUrl: string, recording: Recording, by: string, first: RoomMembership | null) {
  let membership = first;
  const stored: InterviewEvent[] = [...recording.events];
  const connection = { isCut: false, cutting: new AbortController() };
  const flakyFetch: typeof fetch = async (url, init) => {
    if (connection.isCut) throw new Error("cut");
    return fetch(url, {
      ...init,
      signal: AbortSignal.any([connection.cutting.signal, init?.signal ?? connection.cutting.signal]),
    });
  };
  const log = openInterviewLog({
    ...{ stored: { recording, me: by, boardId: "board", elapsedMs: 0 }, isStored: true, by, clock },
    room: { send() {}, listen() {}, close() {} },
    storage: {
      async save(_, added) {
        stored.push(...added);
        return succeed(null);
      },
    },
  });
  const remote = startRemoteInterview(log, {
    clock,
    relay: {
      isAvailable: async () => true,
      createTicket,
      join: (ticket) => joinRoom(ticket, { baseUrl, fetch: flakyFetch }),
      linkTo: () => "",
    },
    memberships: {
      get: () => membership,
      set(_, next) {
        membership = next;
      },
    },
  });
  onTestFinished(async () => {
    remote.close();
    await log.close();
  });
  function setDisconnected(isDisconnected: boolean): void {
    if (isDisconnected) connection.cutting.abort();
    Object.assign(connection, {
      isCut: isDisconnected,
      cutting: isDisconnected ? new AbortController() : connection.cutting,
    });
  }
  return { log, remote, stored, cut: setDisconnected, state: remote.store.getState };
}

async function startInterview() {
  const baseUrl = `http://127.0.0.1:${await startLocalRelay()}/`;
  const host = createParticipant(baseUrl, shortLinks, "interviewer", null);
  await host.remote.openRoom("Kim");
  async function enter(by: string, token = by) {
    const isColleague = by !== candidate;
    const ticket = credentialsFromLink(host.state().membership?.ticket ?? (await createTicket()), isColleague);
    const room = joinRoom(ticket, { baseUrl });
    const files: string[] = [];
    const { store, join } = requestToJoin(room, { isColleague, token, onWelcome: (file) => files.push(file) });
    await eventually(() => expect(store.getState().invitation).toMatchObject({ name: "Kim" }));
    join("Noor");
    const read = await eventually(() => readRecording(files[0] ?? expect.fail("Not admitted yet")));
    room.leave();
    if (!isColleague) expect(host.state().isJoining).toBe(true);
    const role = isColleague ? "colleague" : "candidate";
    const membership = { role, ticket, token, isClosed: false, isHandedOver: false, endedMs: null } as const;
    const guest = createParticipant(
      baseUrl,
      read.ok ? read.value : expect.fail("The recording can't be read"),
      by,
      membership,
    );
    await eventually(() => expect(guest.state().peerId).not.toBeNull());
    await eventually(() => expect(host.state().isJoining).toBeFalsy());
    return guest;
  }
  return { host, enter };
}

function addComponent(log: InterviewLog, id: string): void {
  const before = lastDesign(log.store.getState().recording);
  const change = diffDesigns(before, { ...before, nodes: new Map([...before.nodes, [id, node(id)]]) });
  log.add({ type: "design", label: "Added a component", change });
}

it("three logs converge and are saved despite random disconnects, except for private events", async () => {
  const { host, enter } = await startInterview();
  const [noor, sam] = [await enter(candidate), await enter("sam")];
  const all = [host, noor, sam];
  const steps = await fc.sample(fc.tuple(fc.nat(2), fc.constantFrom("add", "add", "add", "cut", "mend", "mend")), {
    numRuns: 200,
  });
  for (const [at, [participantIndex, action]] of steps.entries()) {
    const item = all[participantIndex] ?? host;
    if (action !== "add") item.cut(action === "cut");
    else if (item === noor) addComponent(noor.log, `part-${at}`);
    else item.log.add({ type: "note", id: `note-${at}`, text: "Words", at: [], isPrivate: at % 2 === 0 });
    await new Promise((resolve) => setTimeout(resolve, 15));
  }
  for (const item of all) item.cut(false);
  await eventually(() => {
    const [shared, ...others] = all.map(({ log }) => eventsIn(log).filter((event) => !isPrivate(event)));
    expect(others).toEqual([shared, shared]);
    const notes = all.map(({ log }) => eventsIn(log).filter(isPrivate));
    expect(notes).toEqual(all.map(({ log }, index) => notes[index]?.filter(({ by }) => by === log.by)));
    expect([shared, ...notes].flat()).toHaveLength(2 + steps.filter(([, action]) => action === "add").length);
    for (const { stored, log } of all) expect(new Set(stored)).toEqual(new Set(eventsIn(log)));
  });
  expect(all.map(({ state }) => state().error)).toEqual([null, null, null]);
  // The interviewers can still combine their notes by exchanging files.
  const { recording } = host.log.store.getState();
  expect(canMergeRecordings(recording, sam.log.store.getState().recording)).toBe(true);
  const events = mergeEventLogs(recording.events, eventsIn(sam.log));
  expect(readRecording(printRecording({ ...recording, events }))).toMatchObject({ ok: true });
});

it("the candidate receives only the revealed parts of the question until the host shares all of it", async () => {
  const { host, enter } = await startInterview();
  const { log } = await enter(candidate);
  const { question } = shortLinks;
  const candidateQuestion = () => JSON.stringify(log.store.getState().recording.question);
  const hidden = [
    ...question.expects.map(({ says }) => says),
    ...question.curveBalls.map(({ says }) => says),
    ...question.traps,
    ...answer.apiChecklist,
    ...answer.entityChecklist,
    ...answer.deepDives.flatMap((dive) => [dive.prompt, ...dive.answer, ...Object.values(dive.hints)]),
  ];
  const answers = Object.values(question.facts).map(({ says }) => says);
  const revealable = [...answers, ...question.numbers.map(({ from }) => from), "ratePerSecond", "latencyTargets"];
  const findVisible = (texts: readonly string[]) =>
    texts.filter((item) => candidateQuestion().includes(JSON.stringify(item)));
  expect(findVisible([...hidden, ...revealable])).toEqual([]);
  const rating = { type: "checked", item: "question spoken", isMet: false } as const;
  host.log.add(rating);
  host.log.add({ type: "phase", phase: "draw" });
  for (const topic of topics) log.add({ type: "topic", topic });
  for (const { id } of question.numbers) log.add({ type: "number", number: id, value: 1 });
  await eventually(() => expect(findVisible([...hidden, ...revealable])).toEqual(revealable));
  expect(eventsIn(log)).not.toContainEqual(expect.objectContaining(rating));
  host.remote.shareFullQuestion();
  await eventually(() => expect(log.store.getState().recording.question).toEqual(question));
  expect(eventsIn(log)).toContainEqual(expect.objectContaining(rating));
});

it("a guest who joins later doesn't receive the host's notes, even with the full question", async () => {
  const { host, enter } = await startInterview();
  host.log.add({ type: "note", id: "early", text: "Words", at: [], isPrivate: true });
  const guests = [await enter("sam"), await enter(candidate)];
  host.remote.shareFullQuestion();
  host.log.add({ type: "end" });
  for (const { log } of guests) {
    await eventually(() => expect(eventsIn(log).at(-1)?.type).toBe("end"));
    expect(eventsIn(log).filter(isPrivate)).toEqual([]);
  }
  expect(eventsIn(host.log).filter(isPrivate)).toHaveLength(1);
});

it("interviewers get the candidate's receipt only for events that arrived, and no replaced one is sent", async () => {
  const { host, enter } = await startInterview();
  const [noor, sam] = [await enter(candidate), await enter("sam")];
  const isConfirmed = ({ log, state }: typeof host): boolean => {
    const receipt = state().membership?.receipt;
    const last = eventsIn(log).findLast(({ by }) => by === log.by);
    return receipt !== undefined && last !== undefined && confirmsEvent(receipt, last);
  };
  const bothFinal = [{ text: "Good scoping" }, { text: "Good scoping" }];
  noor.cut(true);
  await eventually(() => expect(host.state().peerId).toBeNull());
  for (const { log } of [host, sam]) {
    for (const level of ["junior", "senior"] as const) log.add(levelEvent(level));
    for (const text of ["Heron", "Good scoping"]) log.add(feedbackEvent(text));
  }
  host.remote.shareFullQuestion();
  await eventually(() => expect(listFeedback(host.log.store.getState().recording)).toMatchObject(bothFinal));
  expect([host, sam].map(isConfirmed)).toEqual([false, false]);
  expect(host.state().membership?.receipt?.hasFullQuestion).not.toBe(true);
  noor.cut(false);
  await eventually(() => expect([host, sam].map(isConfirmed)).toEqual([true, true]));
  expect(host.state().membership?.receipt?.hasFullQuestion).toBe(true);
  const { recording } = noor.log.store.getState();
  expect(listFeedback(recording)).toMatchObject(bothFinal);
  expect(listGivenLevels(recording).map(({ level }) => level)).toEqual(["senior", "senior"]);
  expect(JSON.stringify(recording.events)).not.toMatch(/Heron|junior/);
});

it("a candidate's typed questions go to the interviewer, whose reply discloses only one fact", async () => {
  const { host, enter } = await startInterview();
  const { log } = await enter(candidate);
  log.add({ type: "message", text: "How much traffic is there?" });
  log.add({ type: "message", text: "Are there accounts?" });
  await eventually(() => expect(eventsIn(host.log).at(-1)).toMatchObject({ text: "Are there accounts?" }));
  host.log.add({ type: "topic", topic: "scope" });
  await eventually(() => {
    const { recording } = log.store.getState();
    const known = Object.values(shortLinks.question.facts).map(({ says }) => says);
    expect(topics.filter((topic) => known.includes(recording.question.facts[topic]?.says ?? ""))).toEqual(["scope"]);
  });
});

const note = { atMs: 0, seq: 1, type: "note", id: "a", text: "Words", at: [], isPrivate: false };
const edge = { id: "a", source: "browsers", target: "nowhere" };

it.for([
  ["with the interviewer as its author", { ...note, by: "interviewer", seq: 99, atMs: 1e6 }],
  ["that is private", { ...note, by: candidate, isPrivate: true }],
  ["of an unknown type", { ...note, by: candidate, type: "other" }],
  [
    "with a connection to a missing component",
    {
      atMs: 0,
      by: candidate,
      seq: 1,
      type: "design",
      label: "",
      change: { edges: { records: [{ id: "a", after: edge }] } },
    },
  ],
] as const)("the host rejects a candidate's event %s and reports an error", async ([, event]) => {
  const { host, enter } = await startInterview();
  const { room, peerId } = (await enter(candidate)).state();
  const before = eventsIn(host.log);
  if (room !== null)
    interviewChannel(room).send({ type: "news", nowMs: 0, events: [event as never] }, { to: peerId ?? "" });
  await eventually(() => expect(host.state().error).toBe("unreadable"));
  expect(eventsIn(host.log)).toEqual(before);
});

it("a second browser replaces a disconnected candidate, and the first browser is notified", async () => {
  const { host, enter } = await startInterview();
  const first = await enter(candidate, "first");
  addComponent(first.log, "kept");
  await eventually(() => expect(eventsIn(host.log)).toHaveLength(3));
  first.cut(true);
  addComponent(first.log, "left-behind");
  await eventually(() => expect(host.state().peerId).toBeNull());
  addComponent((await enter(candidate, "second")).log, "new");
  first.cut(false);
  await eventually(() => expect(first.state().error).toBe("taken"));
  await eventually(() =>
    expect([...lastDesign(host.log.store.getState().recording).nodes.keys()]).toEqual(["browsers", "kept", "new"]),
  );
});

it("readMessage reports arbitrary JSON as unreadable", async () => {
  const type = fc.constantFrom("invitation", "enter", "welcome", "has", "news", "receipt");
  await fc.assert(
    fc.property(type, fc.jsonValue(), (type, value) => {
      for (const data of [value, { type, nowMs: 0, events: [value], keys: value }])
        expect(readMessage(data)).toEqual({ type: "unreadable" });
    }),
  );
});

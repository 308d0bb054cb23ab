import { expect, test } from "vitest";
import { nodeNames } from "#src/core/design/names.ts";
import { required } from "#src/core/util/required.ts";
import { appendDrawing, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { lastDesign } from "../../recording/replay.ts";
import { roundOf } from "../../round/interview-round.ts";
import { listPlacements } from "../confirmations.ts";
import { listHolderChoices } from "./list-holder-choices.ts";

const started = await startCurrentRecording("food-delivery");

test("suggests a store instead of a broker or a worker, and offers the stores on the route first", () => {
  const recording = appendDrawing(
    started,
    `Customers -> lb -> menu service -> menu db
    Couriers -> location service -> location redis, location kafka
    location kafka -> tracking worker -> websocket gateway
    location kafka -> history worker -> history cassandra`,
  );
  const design = lastDesign(recording);
  const placements = listPlacements(recording, design, roundOf(recording.events));
  const placement = required(
    placements.find(({ entity }) => entity.id === "courier-locations"),
    "placement",
  );
  const choices = nodeNames(design, listHolderChoices(design, placement));
  expect(choices.slice(0, 3)).toEqual(["Location Redis", "History Cassandra", "Menu DB"]);
  expect(nodeNames(design, placement.holders)).toEqual(["Location Redis"]);
});

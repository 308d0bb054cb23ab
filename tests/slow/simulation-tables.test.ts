import { otherCells } from "../models/simulation/table-cells.ts";
import { checkTables } from "./check-reference-tables.ts";

checkTables(
  "the simulator matches the reference tables for load balancing, joins, caches, rate limits, and tandem queues",
  otherCells(),
);

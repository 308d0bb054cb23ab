import { stationCells } from "../models/simulation/table-cells.ts";
import { checkTables } from "./check-tables.ts";

// Separate from the other tables so that they run on two cores.
checkTables("the simulator matches the tables of single stations", stationCells());

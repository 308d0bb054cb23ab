import * as v from "valibot";
import { choice, coordinate, ratio } from "../schema-builders.ts";
import { sides, styleValues } from "./style.ts";

export const colorField = v.exactOptional(choice(styleValues.color));

const textSize = v.exactOptional(choice(styleValues.textSize));
const dash = v.exactOptional(choice(styleValues.dash));
const side = v.exactOptional(choice(sides));

export const boxStyleFields = { textSize, align: v.exactOptional(choice(styleValues.align)), dash };

export const lineStyleFields = {
  heads: v.exactOptional(choice(styleValues.heads)),
  line: v.exactOptional(choice(styleValues.line)),
  dash,
  weight: v.exactOptional(choice(styleValues.weight)),
  textSize,
  sourceSide: side,
  targetSide: side,
  labelAt: v.exactOptional(ratio),
  bend: v.exactOptional(coordinate),
};

import * as v from "valibot";
import { limits } from "../limits.ts";
import { choice, coordinate, flag, integerIn, listOf, numberIn, ratio, recordOf } from "../schema-builders.ts";
import { arrowheadShapes } from "./exact-stroke.ts";
import { sides, styleValues, verticalAligns } from "./style.ts";

export const colorField = v.exactOptional(choice(styleValues.color));

const textSize = v.exactOptional(choice(styleValues.textSize));
const dash = v.exactOptional(choice(styleValues.dash));
const side = v.exactOptional(choice(sides));

const fontSize = v.exactOptional(numberIn({ least: 1, most: 1000 }));
const colorHint = 'a color such as "#1a2b3c", or "none"';
const exactColor = v.exactOptional(v.pipe(v.string(colorHint), v.regex(/^(?:#[0-9a-fA-F]{6}|none)$/, colorHint)));

const exactFields = { fontSize, textColor: exactColor, strokeColor: exactColor };

const extent = numberIn({ least: 0, most: limits.coordinate });
const optionalFlag = v.exactOptional(flag);
const textPiece = { x: coordinate, y: coordinate, width: extent, color: exactColor };

const textRun = recordOf({
  length: integerIn({ least: 1, most: limits.textFieldLength }),
  ...textPiece,
  size: v.exactOptional(numberIn({ least: 0, most: 1000 })),
  bold: optionalFlag,
  italic: optionalFlag,
  monospace: optionalFlag,
});

const drawnText = recordOf({
  checksum: integerIn({ least: 0, most: 0xffff }),
  width: extent,
  height: extent,
  runs: listOf(textRun, limits.textPieces),
  fills: v.exactOptional(listOf(recordOf({ ...textPiece, height: extent }), limits.textPieces)),
});

const letteringFields = {
  textAngle: v.exactOptional(numberIn({ least: -180, most: 180 })),
  drawnText: v.exactOptional(drawnText),
  fillColor: exactColor,
};

export const boxStyleFields = {
  textSize,
  align: v.exactOptional(choice(styleValues.align)),
  dash,
  ...exactFields,
  verticalAlign: v.exactOptional(choice(verticalAligns)),
  bold: optionalFlag,
  descriptionSize: fontSize,
  noWrap: optionalFlag,
  textOffset: v.exactOptional(recordOf({ x: coordinate, y: coordinate })),
  ...letteringFields,
  strokeWidth: v.exactOptional(numberIn({ least: 0, most: 1000 })),
  cornerRadius: v.exactOptional(numberIn({ least: 0, most: limits.coordinate })),
  zIndex: v.exactOptional(integerIn({ least: 0, most: 1_000_000 })),
};

const strokeLength = numberIn({ least: 0, most: 1000 });

const arrowhead = v.exactOptional(
  recordOf({
    shape: choice(arrowheadShapes),
    length: strokeLength,
    width: strokeLength,
    hollow: v.exactOptional(flag),
  }),
);

const exactStroke = recordOf({
  width: strokeLength,
  cornerRadius: v.exactOptional(strokeLength),
  round: v.exactOptional(flag),
  dashes: v.exactOptional(listOf(strokeLength, 8)),
  start: arrowhead,
  end: arrowhead,
  band: v.exactOptional(recordOf({ width: strokeLength, fillColor: exactColor })),
});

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
  course: v.exactOptional(
    recordOf({
      points: v.pipe(listOf(coordinate, limits.pointNumbers), v.minLength(4, "at least two points")),
      span: recordOf({ x: coordinate, y: coordinate }),
      labelOffset: v.exactOptional(recordOf({ x: coordinate, y: coordinate })),
      layer: v.exactOptional(choice(["front", "back"])),
    }),
  ),
  exactStroke: v.exactOptional(exactStroke),
  ...letteringFields,
  ...exactFields,
};

const sharedKeys = {
  textSize: "Size of the text. Default: small.",
  fontSize: "Exact size of the text in canvas units. It overrides textSize, and turns off Markdown and shrinking.",
  textColor: 'Exact color of the text in the light theme, such as "#1a2b3c".',
  strokeColor: 'Exact color of the line or border in the light theme, or "none".',
};

const letteringKeys = {
  textAngle: "Rotation of text that has a fontSize, in degrees clockwise. Default: 0.",
  drawnText: "Lines and fonts of an imported text, until the text changes. Lengths are multiples of fontSize.",
  "drawnText.checksum": "Checksum of the text that the layout applies to.",
  "drawnText.width": "Width of the whole text.",
  "drawnText.height": "Height of the whole text.",
  "drawnText.runs": "Pieces of the text in reading order, each on one line and in one font.",
  "drawnText.runs.length": "Number of characters, not counting white space.",
  "drawnText.runs.x": "Distance from the left edge of the text.",
  "drawnText.runs.y": "Distance from the top of the text to the baseline.",
  "drawnText.runs.width": "Width that the letters are scaled to. At 0, they're hidden.",
  "drawnText.runs.color": "Exact color of the letters. Default: textColor.",
  "drawnText.runs.size": "Size of the font. Default: 1.",
  "drawnText.runs.bold": "If true, the letters are bold. Default: false.",
  "drawnText.runs.italic": "If true, the letters are italic. Default: false.",
  "drawnText.runs.monospace": "If true, the letters are in the code font. Default: false.",
  "drawnText.fills": "Rectangles behind the text, such as underlines, highlights, and table borders.",
  "drawnText.fills.x": "Distance from the left edge of the text.",
  "drawnText.fills.y": "Distance from the top of the text.",
  "drawnText.fills.width": "Width of the rectangle.",
  "drawnText.fills.height": "Height of the rectangle.",
  "drawnText.fills.color": "Exact color of the rectangle. Default: textColor.",
  fillColor: 'Exact color of the fill, or behind a line\'s label, in the light theme, or "none".',
};

const boxKeys = {
  ...sharedKeys,
  align: "Horizontal alignment of the text. Default: center in a shape, and left elsewhere.",
  verticalAlign: "Vertical alignment of the text. Default: middle in a shape, and top elsewhere.",
  bold: "If true, text that has a fontSize is bold. Default: false.",
  descriptionSize: "Exact size of the description, or of an annotation's text after its first line. Default: fontSize.",
  noWrap: "If true, text that has a fontSize breaks only at its own line breaks. Default: false.",
  textOffset: "Distance that text with a fontSize moves from its aligned position, in canvas units.",
  "textOffset.x": "Distance to the right.",
  "textOffset.y": "Distance down.",
  ...letteringKeys,
  strokeWidth: "Width of the border, in canvas units.",
  cornerRadius: "Radius of a rectangle's corners, or vertical radius of a cylinder's cap, in canvas units.",
  zIndex: "Stacking order of overlapping items. A higher number is in front.",
};

const arrowheadKeys = {
  shape: "Symbol. A fork is a crow's foot.",
  length: "Size along the line.",
  width: "Size across the line.",
  hollow: "If true, the symbol has no fill.",
};

const lineKeys = {
  line: "Shape of the line. Default: elbow for a connection, and straight for an arrow.",
  dash: "Dash pattern of the line or border. Default: by call mode for a connection, and dotted otherwise.",
  weight: "Width of the line. Default: thin.",
  heads: "Which ends have an arrowhead. Default: end.",
  ...sharedKeys,
  sourceSide: "Side that the start of the line is pinned to. Default: automatic.",
  targetSide: "Side that the end of the line is pinned to. Default: automatic.",
  labelAt: "Position of the label, from 0 at the start of the line to 1 at its end. Default: automatic.",
  bend: "Offset of a curve's middle in canvas units, to the right of its direction. Default: automatic.",
  course: "Exact line from an imported drawing. It applies until one end moves without the other.",
  "course.points": "Flat list of x, y pairs from the tail to the arrowhead, relative to the center of the source.",
  "course.span": "Offset from the center of the source to the center of the target, for which the course applies.",
  "course.span.x": "Distance to the right.",
  "course.span.y": "Distance down.",
  "course.labelOffset": "Offset of the label from its point on the line.",
  "course.labelOffset.x": "Distance to the right.",
  "course.labelOffset.y": "Distance down.",
  "course.layer": "Puts the line in front of the shapes that it crosses, or behind them.",
  ...letteringKeys,
  exactStroke: "Exact stroke from an imported drawing, in canvas units. It outranks weight, dash, and heads.",
  "exactStroke.width": "Width of the line, or of a band's border.",
  "exactStroke.cornerRadius": "Radius of the line's corners. Default: 12.",
  "exactStroke.round": "If true, the line and its dashes have round ends.",
  "exactStroke.dashes": "Lengths of dashes and gaps, in turn.",
  "exactStroke.start": "Arrowhead at the start.",
  ...describeKeys("exactStroke.start", arrowheadKeys),
  "exactStroke.end": "Arrowhead at the end.",
  ...describeKeys("exactStroke.end", arrowheadKeys),
  "exactStroke.band": "Makes the line a block arrow or a double line.",
  "exactStroke.band.width": "Distance between the two borders.",
  "exactStroke.band.fillColor": "Color between the borders. Default: the canvas's.",
};

const drawnNameKeys = {
  drawnName: "The name as an imported drawing wrote it, such as with line breaks. It applies until the name changes.",
  "drawnName.name": "The name that the text stands for.",
  "drawnName.text": "The text that the diagram shows instead of the name.",
};

type Descriptions = Record<string, string>;

function describeKeys(table: string, keys: Descriptions): Descriptions {
  return Object.fromEntries(Object.entries(keys).map(([key, text]) => [`${table}.${key}`, text]));
}

export const describeBox = (table: string): Descriptions => describeKeys(table, boxKeys);

export const describeDrawnName = (table: string): Descriptions => describeKeys(table, drawnNameKeys);

export const describeLine = (table: string): Descriptions => describeKeys(table, lineKeys);

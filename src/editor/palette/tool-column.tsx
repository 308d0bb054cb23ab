import { DrawingTools } from "./drawing-tools.tsx";

export const ToolColumn = DrawingTools;

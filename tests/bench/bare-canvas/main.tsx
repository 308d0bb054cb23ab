import "@xyflow/react/dist/style.css";
import "./main.css";
import {
  type Edge,
  Handle,
  type Node,
  type NodeProps,
  Position,
  ReactFlow,
  useEdgesState,
  useNodesState,
} from "@xyflow/react";
import { memo } from "react";
import { createRoot } from "react-dom/client";
import { gridOf } from "./grid.ts";

// Follows React Flow's introductory example, with Plimsoll's node size. All nodes are mounted, and none is measured in
// advance.

const size = Number(new URLSearchParams(location.search).get("size") ?? "100");

type BoxNodeType = Node<{ readonly label: string }, "card">;

const BoxNode = memo(function CardNode({ data }: NodeProps<BoxNodeType>) {
  return (
    <div className="card">
      <Handle type="target" position={Position.Left} />
      {data.label}
      <Handle type="source" position={Position.Right} />
    </div>
  );
});

const nodeTypes = { card: BoxNode };
const middleButton = [1];

const grid = gridOf(size);
const startNodes = grid.nodes.map(
  ({ id, name, position }): BoxNodeType => ({ id, type: "card", position, data: { label: name } }),
);
const startEdges = grid.edges.map((edge): Edge => ({ ...edge, type: "smoothstep" }));

function BareCanvas() {
  const [nodes, , onNodesChange] = useNodesState(startNodes);
  const [edges, , onEdgesChange] = useEdgesState(startEdges);
  return (
    <ReactFlow
      nodes={nodes}
      edges={edges}
      nodeTypes={nodeTypes}
      onNodesChange={onNodesChange}
      onEdgesChange={onEdgesChange}
      panOnDrag={middleButton}
      selectionOnDrag
      minZoom={0.05}
      fitView
    />
  );
}

const root = document.getElementById("root");
if (root === null) throw new Error("The page has no root element");
createRoot(root).render(<BareCanvas />);

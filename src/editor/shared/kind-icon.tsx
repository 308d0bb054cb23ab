import type { ComponentType, ReactElement } from "react";

const shape = /<(path|circle|rect|line|polyline|ellipse)\s([^>]*?)\/>/g;
const attribute = /([a-z0-9]+)="([^"]*)"/g;

/**
 * Builds an icon component from a component type's `icon.svg` (24 × 24, plain strokes in the current text color). The
 * icon is decorative, because a label always accompanies it.
 */
export function iconFromSvg(svg: string): ComponentType<{ readonly size?: number }> {
  const shapes = [...svg.matchAll(shape)].map(([source, name = "path", attributes = ""]): ReactElement => {
    const Shape = name as "path" | "circle" | "rect" | "line" | "polyline" | "ellipse";
    return (
      <Shape
        key={source}
        {...Object.fromEntries([...attributes.matchAll(attribute)].map(([, key, value]) => [key, value]))}
      />
    );
  });
  // biome-ignore lint/correctness/noComponentHookFactories: Each icon is created once, outside of any render.
  return function KindIcon({ size = 24 }) {
    return (
      <svg
        width={size}
        height={size}
        viewBox="0 0 24 24"
        fill="none"
        stroke="currentColor"
        strokeWidth={1.75}
        strokeLinecap="round"
        strokeLinejoin="round"
        aria-hidden="true"
      >
        {shapes}
      </svg>
    );
  };
}

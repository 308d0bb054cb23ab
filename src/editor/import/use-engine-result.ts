import { useEffect, useState } from "react";
import type { ImportEngine, ImportRequests } from "./import-engine.ts";

type RequestOf<Name extends keyof ImportRequests> = Parameters<ImportRequests[Name]>[0];

interface Answered<Name extends keyof ImportRequests> {
  readonly request: RequestOf<Name>;
  readonly value: ReturnType<ImportRequests[Name]>;
}

/** Returns the worker's latest response with its request, which must be memoized. It's null until the first response. */
export function useEngineResult<Name extends "draw" | "readLines">(
  engine: ImportEngine,
  name: Name,
  request: RequestOf<Name>,
): Answered<Name> | null {
  const [answered, setAnswered] = useState<Answered<Name> | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void engine.call(name, request).then((response) => {
      if (isCurrent && response.ok) setAnswered({ request, value: response.value });
    });
    return () => {
      isCurrent = false;
    };
  }, [engine, name, request]);
  return answered;
}

import { RandomStream } from "#src/core/engine/simulation/kernel/random-stream.ts";
import { type StreamKey, streamState } from "#src/core/engine/simulation/random-streams.ts";

export function randomStream(key: StreamKey): RandomStream {
  const [a = 0, b = 0, c = 0, d = 0] = streamState(key);
  return new RandomStream(a, b, c, d);
}

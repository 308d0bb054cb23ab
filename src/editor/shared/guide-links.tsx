import { BookOpen } from "lucide-react";
import { type GuideIndex, type GuideLink, openGuidePage, useGuideIndex } from "../ui-store/guide-port.ts";
import { useSessionCommands } from "../ui-store/use-session.ts";
import styles from "./guide-links.module.css";

interface GuideLinksProps {
  readonly pick: (index: GuideIndex) => readonly GuideLink[];
  readonly onFollow?: () => void;
}

/** Links to related guide pages. Renders nothing if there are no pages. */
export function GuideLinks({ pick, onFollow }: GuideLinksProps) {
  const session = useSessionCommands();
  const index = useGuideIndex();
  const pages = index === null ? [] : pick(index);
  if (pages.length === 0) return null;
  return (
    <ul className={styles["links"]} aria-label="Related guide pages">
      {pages.map(({ id, title }) => (
        <li key={id}>
          <button
            type="button"
            onClick={() => {
              onFollow?.();
              openGuidePage(session, id);
            }}
          >
            <BookOpen size={14} />
            {title}
          </button>
        </li>
      ))}
    </ul>
  );
}

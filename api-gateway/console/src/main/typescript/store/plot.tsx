import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import type { Sample } from "../model/samples";
import { formatTime } from "../model/time";
import { useObservable } from "../ui/hooks";
import { theme } from "../ui/theme";

const HEIGHT_PIXELS = 150;
const MIN_SPAN_SECONDS = 30;

export interface Line {
  label: string;
  field: keyof Sample;
  /** A custom property of console.css. */
  colour: string;
  dashed?: boolean;
}

interface Props {
  title: string;
  lines: Line[];
  samples: Sample[];
  format: (value: number) => string;
  /** Why there is no value to draw. */
  empty?: string;
}

/** Lines over time. The legend has the values under the pointer, or else the newest. */
export function Plot(props: Props) {
  const { lines, samples, format } = props;
  const frame = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>();
  const [pointed, setPointed] = useState<number | null>(null);
  const currentTheme = useObservable(theme);

  useLayoutEffect(() => {
    const element = frame.current;
    if (!element) return;
    const made = new uPlot(options(props, element, setPointed), [], element);
    const observer = new ResizeObserver(() =>
      made.setSize({ width: element.clientWidth, height: HEIGHT_PIXELS }),
    );
    observer.observe(element);
    plot.current = made;
    return () => {
      observer.disconnect();
      made.destroy();
    };
  }, [currentTheme]);

  useLayoutEffect(() => {
    const values = lines.map(({ field }) => samples.map((sample) => sample[field]));
    plot.current?.setData([samples.map(({ seconds }) => seconds), ...values]);
  }, [samples, currentTheme]);

  return (
    <figure class="card">
      <figcaption>{props.title}</figcaption>
      {samples.length > 1 &&
        samples.every((sample) => lines.every(({ field }) => sample[field] === null)) && (
          <p class="muted no-values">{props.empty}</p>
        )}
      <div class="plot" ref={frame} aria-hidden />
      <ul class="legend">
        {lines.map(({ label, field, colour, dashed }) => {
          const value = samples.at(pointed ?? -1)?.[field] ?? null;
          return (
            <li>
              <i class={dashed ? "dashed" : undefined} style={{ color: `var(${colour})` }} />
              <span class="muted">{label}</span> {value === null ? "–" : format(value)}
            </li>
          );
        })}
      </ul>
    </figure>
  );
}

function options(
  { lines, format }: Props,
  element: HTMLElement,
  point: (index: number | null) => void,
): uPlot.Options {
  // A canvas knows no custom properties.
  const resolve = (property: string) => {
    element.style.color = `var(${property})`;
    return getComputedStyle(element).color;
  };
  const axis = {
    stroke: resolve("--muted"),
    font: `11px ${getComputedStyle(element).fontFamily}`,
    ticks: { show: false },
  };
  return {
    width: element.clientWidth,
    height: HEIGHT_PIXELS,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    hooks: { setCursor: [({ cursor }) => point(cursor.idx ?? null)] },
    scales: {
      x: {
        range: (_, min, max) => (max ? [Math.min(min, max - MIN_SPAN_SECONDS), max] : [null, null]),
      },
      y: { range: (_, _min, max) => [0, max ? max * 1.1 : 1] },
    },
    axes: [
      {
        ...axis,
        size: 26,
        gap: 9,
        space: 90,
        grid: { show: false },
        values: (_, ticks) => ticks.map((seconds) => formatTime(seconds * 1000).slice(-8)),
      },
      {
        ...axis,
        size: 54,
        grid: { stroke: resolve("--line"), width: 1 },
        values: (_, ticks) => ticks.map(format),
      },
    ],
    series: [
      {},
      ...lines.map(({ colour, dashed }) => ({
        stroke: resolve(colour),
        width: 1.5,
        dash: dashed ? [4, 4] : undefined,
        points: { show: true, size: 3, fill: resolve(colour), filter: isolatedPoints },
      })),
    ],
  };
}

/** A value between two gaps is on no line, so it gets a dot. */
function isolatedPoints(plot: uPlot, series: number): number[] {
  const values = Array.from<number | null | undefined>(plot.data[series] ?? []);
  const has = (index: number) => typeof values[index] === "number";
  return [...values.keys()].filter((index) => has(index) && !has(index - 1) && !has(index + 1));
}

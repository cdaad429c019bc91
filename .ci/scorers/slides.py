#!/usr/bin/env python3
"""Checks the PowerPoint file that pandoc has made of a deck in Markdown.

Usage: slides.py DECK.md DECK.pptx NAME
Each heading must have become one slide, with that title and with one picture or one table. Some title must have NAME as plain text.
"""
import html
import re
import sys
import zipfile
from pathlib import Path
from xml.etree import ElementTree


def title_of(slide: ElementTree.Element) -> str:
    for shape in slide.iterfind('.//{*}sp'):
        if shape.find('.//{*}ph[@type="title"]') is not None:
            return ''.join(run.text or '' for run in shape.iterfind('.//{*}t')).replace('\u2019', "'")
    return ''


def main() -> None:
    markdown, powerpoint, name = sys.argv[1:]
    sections = re.split(r'^# ', Path(markdown).read_text(), flags=re.M)[1:]
    with zipfile.ZipFile(powerpoint) as archive:
        count = sum(bool(re.fullmatch(r'ppt/slides/slide\d+\.xml', path)) for path in archive.namelist())
        slides = [ElementTree.fromstring(archive.read(f'ppt/slides/slide{i + 1}.xml')) for i in range(count)]

    faults = []
    if len(slides) != len(sections):
        faults.append(f'{len(sections)} headings have become {len(slides)} slides')
    for number, (section, slide) in enumerate(zip(sections, slides), 1):
        heading = html.unescape(re.sub(r'\\(.)', r'\1', section.splitlines()[0]))
        if title_of(slide) != heading:
            faults.append(f'slide {number} has the title "{title_of(slide)}", and not "{heading}"')
        found = len(slide.findall('.//{*}pic')), len(slide.findall('.//{*}tbl'))
        if found != ((1, 0) if '\n![](' in section else (0, 1)):
            faults.append(f'slide {number} has {found[0]} pictures and {found[1]} tables')
    if not any(name in title_of(slide) for slide in slides):
        faults.append(f'no title has the name {name}')

    print(*faults, f'pandoc: {len(faults)} faults in {len(slides)} slides', sep='\n')
    sys.exit(1 if faults else 0)


if __name__ == '__main__':
    main()

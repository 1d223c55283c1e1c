# The settings of the site. Run build.py, which adds the pages and the menu.
site_name: FTQueue
# Links name files, so that they work without a server.
use_directory_urls: false
extra:
  homepage: index.html
theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.sections, search.highlight]
extra_css: [site.css]
plugins: [search]
markdown_extensions:
  - sane_lists
  - pymdownx.superfences
  - pymdownx.tasklist
  - pymdownx.highlight
  - toc:
      permalink: true
      # The anchors that GitHub makes.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

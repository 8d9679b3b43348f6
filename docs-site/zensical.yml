# docs-site/build copies this file next to what prepare.py writes. There is no site_url and no
# repo_url: all links are relative, and with a repo_url the theme would call GitHub's API.
INHERIT: navigation.yml
site_name: kvd manual
docs_dir: pages
site_dir: site
use_directory_urls: false # a folder does not open its index.html under file://
extra_css: [assets/console-colours.css, assets/site.css]
extra_javascript: [assets/search.js]
extra:
  generator: false
  homepage: index.html

markdown_extensions:
  - attr_list
  - toc: {permalink: true}

validation: false # check_links.py checks the finished pages

theme:
  custom_dir: templates
  font: false
  logo: assets/icon.svg
  favicon: assets/icon.svg
  features: [content.code.copy, navigation.footer, navigation.tabs, navigation.sections]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      accent: custom
      toggle: {icon: lucide/moon, name: Switch to dark colours}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      accent: custom
      toggle: {icon: lucide/sun, name: Switch to light colours}

plugins:
  # It answers few whole questions, and under file:// it needs a script from another host.
  - search: {enabled: false}
